apiVersion: v1
kind: Service
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger
  namespace: payments
spec:
  clusterIP: None
  ports:
    - appProtocol: tcp
      name: postgres
      port: 5432
      protocol: TCP
      targetPort: 5432
    - appProtocol: tcp
      name: empty-1
      port: 25433
      protocol: TCP
      targetPort: 25433
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ledger
    cdk8s-stateful.dev/set: ledger
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/class: Postgres
    cdk8s-stateful.dev/version: 17.10-trixie
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger
  namespace: payments
spec:
  podManagementPolicy: Parallel
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: ledger
      cdk8s-stateful.dev/set: ledger
  serviceName: ledger
  template:
    metadata:
      labels:
        acme.example/cost-center: "4100"
        acme.example/team: payments
        app.kubernetes.io/name: ledger
        cdk8s-stateful.dev/set: ledger
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --hot_standby_feedback=on
            - --wal_receiver_timeout=30s
          command:
            - /scripts/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: PGHOST
              value: /var/run/postgresql
            - name: PGUSER
              value: postgres
            - name: FIRST_POD
              value: ledger-0
            - name: MEMBER_DOMAIN
              value: ledger.payments.svc.cluster.local
            - name: PRIMARY_HOST
              value: ledger-primary.payments.svc.cluster.local
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ledger-password
            - name: RECOVERY
              value: /run/recovery
          image: registry.acme.example/mirror/library/postgres:17.10-trixie
          name: postgres
          ports:
            - containerPort: 5432
              name: postgres
          readinessProbe:
            exec:
              command:
                - /scripts/ready.sh
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              cpu: 2000m
              memory: 2Gi
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /var/lib/postgresql/data
              name: data
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /var/run/postgresql
              name: run
            - mountPath: /dev/shm
              name: shm
            - mountPath: /run/recovery
              name: recovery
            - mountPath: /tmp
              name: tmp-postgres
        - command:
            - /scripts/fetch-backup.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: RECOVERY
              value: /run/recovery
            - name: VOLUME
              value: /var/lib/postgresql/data
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ledger-password
          image: registry.acme.example/mirror/rclone/rclone:1.73.3
          name: fetch-backup
          resources:
            limits:
              cpu: 1000m
              memory: 256Mi
            requests:
              cpu: 250m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /var/lib/postgresql/data
              name: data
            - mountPath: /run/recovery
              name: recovery
            - mountPath: /recovery
              name: recovery-settings
              readOnly: true
            - mountPath: /scripts
              name: scripts
              readOnly: true
            - mountPath: /cluster
              name: cluster
              readOnly: true
            - mountPath: /bucket-keys/id
              name: bucket-id
              readOnly: true
            - mountPath: /bucket-keys/secret
              name: bucket-secret
              readOnly: true
            - mountPath: /tmp
              name: tmp-fetch-backup
      enableServiceLinks: false
      imagePullSecrets:
        - name: acme-pull
      nodeSelector:
        acme.example/pool: data
      priorityClassName: data
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 120
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: ledger
              cdk8s-stateful.dev/set: ledger
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: ledger
              cdk8s-stateful.dev/set: ledger
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - configMap:
            defaultMode: 365
            name: ledger-scripts
          name: scripts
        - emptyDir:
            sizeLimit: 256Mi
          name: run
        - emptyDir:
            medium: Memory
            sizeLimit: 2Gi
          name: shm
        - emptyDir:
            sizeLimit: 256Mi
          name: recovery
        - configMap:
            name: ledger-recovery
          name: recovery-settings
        - configMap:
            name: kube-root-ca.crt
          name: cluster
        - name: bucket-id
          secret:
            items:
              - key: AWS_ACCESS_KEY_ID
                path: key
            optional: true
            secretName: s3-keys
        - name: bucket-secret
          secret:
            items:
              - key: AWS_SECRET_ACCESS_KEY
                path: key
            optional: true
            secretName: s3-keys
        - emptyDir:
            sizeLimit: 256Mi
          name: tmp-postgres
        - emptyDir:
            sizeLimit: 256Mi
          name: tmp-fetch-backup
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
        storageClassName: fast
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger
  namespace: payments
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: ledger
      cdk8s-stateful.dev/set: ledger
  unhealthyPodEvictionPolicy: IfHealthyBudget
---
apiVersion: v1
kind: Service
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-primary
  namespace: payments
spec:
  ports:
    - appProtocol: tcp
      name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/name: ledger
    cdk8s-stateful.dev/set: ledger
    statefulset.kubernetes.io/pod-name: ledger-0
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-read
  namespace: payments
spec:
  ports:
    - appProtocol: tcp
      name: postgres
      port: 5432
      protocol: TCP
      targetPort: postgres
  selector:
    app.kubernetes.io/name: ledger
    cdk8s-stateful.dev/set: ledger
  type: ClusterIP
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-scripts
  namespace: payments
data:
  accounts.sh: |
    #!/bin/bash
    # Creates missing roles and the application's database, sets the passwords from the Secrets, and applies the options of the `database` prop.
    set -euo pipefail
    . /scripts/lib.sh
    . /scripts/rights.sh

    options=${APP_OPTIONS:-}
    REPLICATION_PASSWORD=$(replication_password) as_administrator postgres --set locale="$(locale_clause "$options")" --file=/scripts/accounts.sql
    if [ -n "${APP_USER:-}" ]; then
      declare_user "$APP_USER" "$options"
      hand_over "$POSTGRES_DB" "$APP_USER" "$options"
    fi
  accounts.sql: |
    -- The primary runs this file at every start. If the environment variable for a password is not set, that password is left unchanged.
    \getenv admin_password POSTGRES_PASSWORD
    \getenv replication_password REPLICATION_PASSWORD
    \getenv app_database POSTGRES_DB
    \getenv app_user APP_USER
    \getenv app_password APP_PASSWORD

    SELECT 'CREATE ROLE replication LOGIN REPLICATION' WHERE to_regrole('replication') IS NULL \gexec
    SELECT 'CREATE ROLE postgres_exporter LOGIN' WHERE to_regrole('postgres_exporter') IS NULL \gexec
    GRANT pg_monitor TO replication, postgres_exporter;
    GRANT CONNECT ON DATABASE postgres TO replication, postgres_exporter;

    \if :{?admin_password}
      ALTER ROLE postgres PASSWORD :'admin_password';
      ALTER ROLE replication PASSWORD :'replication_password';
    \endif

    \if :{?app_user}
      SELECT format('CREATE ROLE %I LOGIN', :'app_user') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'app_user') \gexec
      \if :{?app_password}
        ALTER ROLE :"app_user" PASSWORD :'app_password';
      \endif
      SELECT format('CREATE DATABASE %I OWNER %I %s', :'app_database', :'app_user', :'locale') WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'app_database') \gexec
    \endif
  backup-files.sh: |
    #!/bin/sh
    # The steps of a backup that run before and after the server's own backup tool, which writes $BACKUP_FILE.
    set -eu
    . /scripts/flush.sh
    cd "$(dirname "$BACKUP_FILE")"

    # Removes the incomplete files of failed runs, which would otherwise fill the disk.
    clean() {
      rm -rf .incomplete-*
    }

    # commit SERVER EXTENSION: a backup gets its name only when all of it is on the disk. The name has the time at which the dump began, so that
    # a dump from before a rollback never counts as newer than the rollback. The dump of etcd has no shell with which to record that time.
    commit() {
      if [ ! -s "$BACKUP_FILE" ]; then
        echo "The backup is empty or missing." >&2
        exit 1
      fi
      began=$(cat "$BACKUP_FILE.began" 2> /dev/null) || began=$(date +%s)
      rm -f "$BACKUP_FILE.began"
      name="$1-$(date -u -d "@$began" +%Y%m%dT%H%M%SZ).$2"
      flush "$BACKUP_FILE"
      mv "$BACKUP_FILE" "$name"
      ln -s "$name" "$BACKUP_FILE"
      mv "$BACKUP_FILE" latest
      flush .
    }

    # is_large BACKUP NEWER...: succeeds if the backup is more than twice as large as each newer backup.
    is_large() {
      size=$(stat -c %s "$1")
      shift
      largest=$(stat -c %s "$@" | sort -n | tail -n 1)
      [ "$size" -gt $((2 * largest)) ]
    }

    # prune SERVER EXTENSION KEEP: deletes old backups. Files whose names do not match those of this server's backups are never deleted.
    prune() {
      keep=$3
      set -- "$1"-????????T??????Z."$2"
      while [ $# -gt "$keep" ]; do
        # A server that has lost its data still makes successful, small backups, which would otherwise replace all good backups.
        if is_large "$@"; then
          echo "$1 stays, since all newer backups have less than half its size. Delete it if no data was lost."
        elif [ "$1" != "$(readlink latest)" ]; then
          rm "$1"
        fi
        shift
      done
      printf '%s\n' "$@"
    }

    "$@"
  backup.sh: |
    #!/bin/bash
    # Dumps all databases and roles from the primary. A standby is not used, because it could be out of date, and because it cancels a dump that
    # delays the replay of the WAL.
    set -euo pipefail
    . /scripts/lib.sh
    . /scripts/dumps.sh

    export PGPASSWORD=${POSTGRES_PASSWORD:-}
    connection=(--no-password --dbname="$(login "$PRIMARY_HOST" postgres)")

    # pg_dumpall leaves out the encoding, the settings and the privileges of the database postgres.
    dump_properties_of_postgres() {
      PGDATABASE=postgres pg_dump "${connection[@]}" --format=custom --schema-only | archive_properties | without_creation
    }

    PGDATABASE=postgres sql "${connection[@]}" --command="
      SELECT format('The backup leaves out the database %s, which allows no connections.', datname)
      FROM pg_catalog.pg_database WHERE NOT datallowconn AND datname <> 'template0'" --command="
      SELECT format('The backup leaves out these settings of ALTER SYSTEM: %s. To keep them if the volume is lost, add them to the settings prop.',
        string_agg(DISTINCT name, ', '))
      FROM pg_catalog.pg_file_settings WHERE sourcefile LIKE '%/postgresql.auto.conf' HAVING count(name) > 0"
    # backup-files.sh names the backup after this time.
    date +%s > "$BACKUP_FILE.began"
    {
      pg_dumpall "${connection[@]}"
      dump_properties_of_postgres
      echo "$END_OF_SERVER_DUMP"
    } | gzip > "$BACKUP_FILE"
  bucket-files.sh: |
    # shellcheck shell=sh
    # Decides which backups in the bucket folder of $SERVER are deleted, restored, or used for a trial restore. A listing has a line "SIZE NAME"
    # for each file.
    #
    # A backup is named SERVER-TIME-ORIGIN-CLUSTER.EXTENSION. ORIGIN is a random ID that is stored in the database, so a restore keeps the ID
    # and a server that has started empty gets a new ID. CLUSTER tells Kubernetes clusters apart, which can have the same origin after a
    # restore.
    # A file NAME.verified says that the backup NAME has passed a trial restore.
    #
    # Besides backups, the folder has notes, which are empty files:
    #   NAME.loaded-TIME-CLUSTER    a user replaced the server's data with NAME, so backups before TIME contain abandoned data. NAME is a file in
    #                               this folder, the hash of restoreFrom, or a folder before-rollback-TIME that a rollback had set aside
    #   NAME.restored-TIME-CLUSTER  a server without data continued from the newest backup, NAME
    #   HASH.used                   the prop with this hash has been applied, and must not be applied again

    # backups_in LISTING: prints a line "NAME SIZE ORIGIN CLUSTER" for each backup, the oldest first. Files with other names are ignored.
    backups_in() {
      printf '%s\n' "$1" |
        sed -nE "s/^([0-9]+) ($SERVER-[0-9]{8}T[0-9]{6}Z-([0-9a-f]{8})-([0-9a-f]{8})\.(sql\.gz|rdb|db))\$/\2 \1 \3 \4/p" | LC_ALL=C sort
    }

    # has_file LISTING NAME
    has_file() {
      printf '%s\n' "$1" | cut -d ' ' -f 2- | grep -qxF -- "$2"
    }

    # events_in LISTING: prints a line "TIME KIND CLUSTER NAME" for each backup and for each note about a load, the oldest first. KIND is loaded,
    # restored or saved, which is also their order within one second.
    events_in() {
      {
        backups_in "$1" | sed -E 's/^(.*-([0-9]{8}T[0-9]{6}Z)-[^ ]+) [0-9]+ [0-9a-f]+ ([0-9a-f]+)$/\2 saved \3 \1/'
        printf '%s\n' "$1" | sed -nE 's/^[0-9]+ ([^ ]+)\.(loaded|restored)-([0-9]{8}T[0-9]{6}Z)-([0-9a-f]{8})$/\3 \2 \4 \1/p'
      } | LC_ALL=C sort
    }

    # replay LISTING CLUSTER: follows the events in the folder. Prints a line "last NAME" for the last backup of each history, and then what a
    # server without data in CLUSTER has to do:
    #   restore NAME  continue from this file
    #   contested     wait, because two databases or two clusters have written since a user last chose the data
    #   unsaved       wait, because the data that the user chose last is not in the folder
    #   none          start empty, because nothing has been written
    #
    # A cluster is behind if another cluster has written since it last wrote or restored a backup. If it then makes a backup, two histories
    # compete. The note of a cluster without backups does not count for that, because such a cluster has nothing in the folder that could be lost.
    # The empty strings keep awk from comparing IDs such as 0e123456 as numbers.
    replay() {
      { printf '%s\n' "$1" | sed 's/^[0-9]*/- file -/' && backups_in "$1" | sed 's/^/- backup - /' && events_in "$1"; } | awk -v asking="$2" '
        function print_last(writer) {
          for (writer in last) print "last", last[writer]
          split("", last)
        }
        function has_written(other) {
          for (other in behind) if (behind[other] != "backups") behind[other] = (cluster in has_backups) ? "backups" : "a note"
          behind[cluster] = ""
          is_writer[cluster] = 1
          last_cluster = cluster
          last_kind = kind
        }
        function continue_with(file) {
          head = file
          if (!(file in origin_of)) return
          if (origin != "" && origin != origin_of[file]) is_contested = 1
          origin = origin_of[file]
          last[origin cluster] = file
        }
        # The newest backup of the data that a load replaces, or nothing if that is not certain. Version 0.5.0 pruned that backup after a
        # rollback to that same backup.
        function replaced_backup(is_pruned) {
          is_pruned = last_kind == "saved" && name > head && !(name in exists) && !(name in backup_of)
          return (is_contested || behind[cluster] != "" || is_pruned) ? "" : head
        }

        { time = $1; kind = $2; cluster = $3 ""; name = $4 "" }
        kind == "file" && NF == 4 { exists[name] = 1 }
        kind == "backup" { origin_of[name] = $6 "" }
        kind == "saved" {
          if (behind[cluster] == "backups") is_contested = 1
          has_backups[cluster] = 1
          continue_with(name)
          has_written()
        }
        kind == "loaded" {
          print_last()
          replaced = replaced_backup()
          backup_of["before-rollback-" time] = replaced
          origin = ""
          is_contested = 0
          if (name in backup_of) continue_with(backup_of[name])
          else continue_with((name in exists) ? name : "")
          has_written()
        }
        kind == "restored" {
          # A newer backup can reach the bucket while the server loads, or after that.
          is_overtaken = last_kind == "saved" && head > name
          if (is_overtaken) print "last", head
          behind[cluster] = (is_overtaken && last_cluster != cluster) ? "backups" : ""
        }
        END {
          print_last()
          if (last_cluster == "") print "none"
          else if (is_contested || (asking in is_writer && behind[asking] != "")) print "contested"
          else if (head == "") print "unsaved"
          else print "restore", head
        }'
    }

    # newest_in_series LISTING CLUSTER: prints the name of the backup to restore in this cluster, or nothing if there is none or the choice is
    # ambiguous.
    newest_in_series() {
      replay "$1" "$2" | sed -n 's/^restore //p'
    }

    # reason_to_wait LISTING CLUSTER: explains why newest_in_series prints nothing.
    reason_to_wait() {
      newest_backups=$(newest_of_each "$(backups_in "$1")")
      case $(replay "$1" "$2" | tail -n 1) in
        contested)
          echo "The backups in $FOLDER are of several databases or clusters, so the newest may be the wrong one."
          echo "This happens after a server has started empty, and when two clusters use the same prefix. The newest of each are:"
          echo "$newest_backups"
          ;;
        unsaved)
          echo "The server was last filled with data that is not in $FOLDER, and that data has no backup yet."
          [ -z "$newest_backups" ] || printf '%s\n' "The newest backups of its earlier data are:" "$newest_backups"
          ;;
        *) echo "There is no backup in $FOLDER." ;;
      esac
    }

    # verdicts LISTING NEW KEEP: prints a line "VERDICT NAME" for each backup, after the backup NEW was uploaded. Only backups with the verdict
    # "outdated" may be deleted.
    verdicts() {
      verified=$(printf '%s\n' "$1" | sed -nE 's/^[0-9]+ ([a-zA-Z0-9.-]+)\.verified$/\1/p')
      # The last backup of a history may be the only copy of its writes, and a server can return to that history.
      skipped=$(replay "$1" '' | sed -n 's/^last \(.*\)/\1 skipped/p')
      { printf '%s\n' "$verified" "$skipped" && backups_in "$1"; } | awk -v new="$2" -v keep="$3" '
        NF == 1 { is_verified[$1] = 1 }
        NF == 2 { is_skipped[$1] = 1 }
        NF == 4 {
          count++
          name[count] = $1; size[count] = $2 + 0; writer[count] = $3 "-" $4
          if ($1 == new) own = writer[count]
        }
        END {
          for (i = count; i > 0; i--) {
            if (writer[i] != own) { verdict[i] = "foreign"; continue }
            if (++seen <= keep + 0 || name[i] == new) verdict[i] = "recent"
            else if (name[i] in is_verified && !has_verified) verdict[i] = "verified"
            else if (name[i] in is_skipped) verdict[i] = "skipped"
            else if (size[i] > 2 * largest) verdict[i] = "large"
            else verdict[i] = "outdated"
            if (name[i] in is_verified) has_verified = 1
            if (size[i] > largest) largest = size[i]
          }
          for (i = 1; i <= count; i++) print verdict[i], name[i]
        }'
    }

    # newest_of_each BACKUPS: the newest backup of each database in each cluster, with its size.
    newest_of_each() {
      printf '%s\n' "$1" | awk 'NF { newest[$3 $4] = $1 " (" $2 " bytes)" } END { for (writer in newest) print newest[writer] }' | LC_ALL=C sort
    }

    # newest BACKUPS [CLUSTER]: prints the name of the newest backup that CLUSTER has written, or else the name of the newest backup of all.
    newest() {
      printf '%s\n' "$1" | awk -v cluster="${2:-}" '{ any = $1 } $4 "" == cluster { own = $1 } END { print own ? own : any }'
    }

    # much_larger BACKUPS: prints the name of the newest backup that is more than twice as large as the latest backup, if there is such a
    # backup.
    much_larger() {
      printf '%s\n' "$1" | awk '{ name[NR] = $1; size[NR] = $2 + 0 } END { for (i = NR; i > 0; i--) if (size[i] > 2 * size[NR]) { print name[i]; exit } }'
    }
  bucket-series.sh: |
    # shellcheck shell=sh
    # Compares the backups of a server that has lost its volumes. Source bucket-files.sh before this file.

    # time_of NAME: the time in the name of a backup as a number, or nothing.
    time_of() {
      printf '%s\n' "$1" | sed -nE 's/^.*-([0-9]{8})T([0-9]{6})Z[-.].*/\1\2/p'
    }

    # last_verified LISTING EXCEPT: prints the newest backup, other than EXCEPT, that has passed a trial restore. If EXCEPT has an
    # origin, backups of other origins are ignored, because the backup of a server that has started empty passes its trial too.
    last_verified() {
      origin=$(backups_in "0 $2" | cut -d ' ' -f 3)
      for backup in $(backups_in "$1" | awk -v origin="$origin" 'origin == "" || $3 "" == origin { print $1 }'); do
        if [ "$backup" != "$2" ] && has_file "$1" "$backup.verified"; then echo "$backup"; fi
      done | tail -n 1
    }
  bucket.sh: |
    #!/bin/sh
    # The steps that use a bucket. They run in the image of rclone, and read these variables:
    #   BUCKET                the name of the bucket, with the user's prefix
    #   NAMESPACE, SERVER     the server that the backups belong to
    #   BACKUP_FILE           the path of the backup in this pod
    #   RCLONE_*              settings of rclone
    set -eu
    . /scripts/bucket-files.sh

    FOLDER=$BUCKET/$NAMESPACE/$SERVER
    PAGE=node_modules/cdk8s-stateful/docs/guides/backups.md
    MD5_OF_NOTHING=1B2M2Y8AsgTpgAmY7PhCfg==

    fail() {
      echo "$*" >&2
      exit 1
    }

    # A Secret that was made from a file often ends with a line break. Empty keys are an error, because rclone would connect anonymously.
    check_keys() {
      [ -n "${RCLONE_S3_ACCESS_KEY_ID+set}" ] || return 0
      RCLONE_S3_ACCESS_KEY_ID=$(printf %s "$RCLONE_S3_ACCESS_KEY_ID" | tr -d '\r\n')
      RCLONE_S3_SECRET_ACCESS_KEY=$(printf %s "$RCLONE_S3_SECRET_ACCESS_KEY" | tr -d '\r\n')
      if [ -z "$RCLONE_S3_ACCESS_KEY_ID" ] || [ -z "$RCLONE_S3_SECRET_ACCESS_KEY" ]; then fail "A key of the bucket is empty in its Secret."; fi
    }

    # Google Cloud Storage changes a header that rclone signs unless the provider is GCS. The provider is chosen here and not during synthesis,
    # because the endpoint can be a variable that Flux substitutes.
    choose_provider() {
      [ "${RCLONE_S3_PROVIDER:-}" = Other ] || return 0
      if echo "${RCLONE_S3_ENDPOINT:-}" | grep -qiE '^https?://storage(\.[a-z0-9.-]+)?\.googleapis\.com(:[0-9]+)?(/|$)'; then RCLONE_S3_PROVIDER=GCS; fi
    }

    # The cluster is identified by its CA certificate, which Kubernetes publishes in a ConfigMap in every namespace.
    cluster_id() {
      sha256sum < /cluster/ca.crt | cut -c 1-8
    }

    # The Job or the kubelet tries a failed step again, so rclone only repeats single requests.
    s3() {
      rclone --config=/dev/null --retries=1 --low-level-retries=4 --contimeout=15s --timeout=2m "$@"
    }

    read_listing() {
      listing=$(s3 lsf --files-only --format=sp --separator=' ' ":s3:$FOLDER/") || fail "The files in $FOLDER cannot be listed, for the reason above."
    }

    read_backups() {
      read_listing
      backups=$(backups_in "$listing")
      [ -n "$backups" ] || fail "There is no backup in $FOLDER. Check the prefix of the bucket, and the namespace and the name of the server that has made the backups."
    }

    # fetch NAME: downloads the backup. rclone checks the size and the checksum before it gives the file its final name.
    fetch() {
      echo "Downloading $FOLDER/$1."
      s3 copyto --ignore-times ":s3:$FOLDER/$1" "$BACKUP_FILE" || fail "The download has failed, for the reason above."
      [ -s "$BACKUP_FILE" ] || fail "$FOLDER/$1 is empty or gone."
    }

    # md5_of ARGUMENT...: prints the MD5 of one file as S3 writes it in headers.
    md5_of() {
      sum=$(s3 md5sum --base64 "$@") && echo "${sum%% *}" | tr _- /+
    }

    # send FILE NAME MD5: uploads the file. The object store checks the MD5 that comes with each request. rclone also expects the ETag to be an
    # MD5, which is not true in a bucket with SSE-KMS. So the MD5 is also stored as metadata, which rclone prefers to the ETag when it checks an
    # upload or a download.
    send() {
      s3 copyto --ignore-times --s3-use-multipart-etag="${RCLONE_S3_USE_MULTIPART_ETAG:-false}" --header-upload="X-Amz-Meta-Md5chksum: $3" \
        "$1" ":s3:$FOLDER/$2"
    }

    # put_note NAME: uploads an empty file. `rclone touch` would send no checksum, which a bucket with Object Lock demands. The sidecar of a
    # member has no folder /notes.
    put_note() {
      if [ -n "${RECOVERY:-}" ]; then empty=$RECOVERY/empty; else empty=/notes/empty; fi
      : > "$empty" && send "$empty" "$1" "$MD5_OF_NOTHING"
    }

    # put FILE NAME: uploads the file, and makes sure that it has arrived undamaged.
    put() {
      sent=$(md5_of "$1") || return
      send "$1" "$2" "$sent" || return
      # A listing reports the ETag and not the metadata. If the ETag differs from the MD5, the file is either encrypted, or was damaged in an
      # object store that does not check uploads.
      [ "$(md5_of --max-depth=1 --include="/$2" ":s3:$FOLDER/")" != "$sent" ] || return 0
      if ! stored=$(md5_of --download ":s3:$FOLDER/$2"); then
        echo "Warning: $FOLDER/$2 cannot be read back, for the reason above. With SSE-KMS, a restore needs the permission kms:Decrypt."
      elif [ "$stored" != "$sent" ]; then
        echo "$FOLDER/$2 differs from the file that was sent, and is deleted." >&2
        s3 deletefile ":s3:$FOLDER/$2"
        return 1
      fi
    }

    # upload EXTENSION: needs no temporary name, because S3 shows a file only when all of it has arrived. /notes/origin is missing for a server
    # that cannot store an origin.
    upload() {
      origin=00000000
      [ ! -e /notes/origin ] || origin=$(cat /notes/origin)
      file=$(readlink -f "$BACKUP_FILE")
      name=$(basename "$file" ".$1")-$origin-$(cluster_id).$1
      [ -n "$(backups_in "0 $name")" ] || fail "$name is not the name of a backup, so it would never be restored."
      put "$file" "$name" || fail "The upload to $FOLDER has failed, for the reason above. No backup in the bucket was deleted."
      echo "$name" > /notes/name
      echo "Uploaded $FOLDER/$name."
    }

    # delete NAME
    delete() {
      s3 deletefile ":s3:$FOLDER/$1" < /dev/null || fail "The new backup is in the bucket, but the old $1 cannot be deleted, for the reason above."
    }

    # Writes the files HASH.used again, so that a lifecycle rule that expires old files does not delete them before the newest backup. Without
    # its file, a forgotten restoreFrom would be loaded instead of that backup.
    renew_notes() {
      for note in $(printf '%s\n' "$listing" | sed -nE 's/^0 ([a-z][0-9a-f]{15}\.used)$/\1/p'); do
        put_note "$note" || echo "Warning: $FOLDER/$note cannot be written again, for the reason above. Do not let it expire."
      done
    }

    # prune KEEP: deletes outdated backups, and prints the remaining backups.
    prune() {
      read_listing
      new=$(cat /notes/name)
      has_file "$listing" "$new" || fail "The bucket does not list $new, which was just uploaded. No backup was deleted."
      renew_notes
      echo "The backups in $FOLDER:"
      verdicts "$listing" "$new" "$1" | while read -r verdict name; do
        case $verdict in
          recent) echo "$name" ;;
          verified) echo "$name stays, since it is the last one that has passed a trial restore." ;;
          skipped) echo "$name stays, since it is the last backup before the server's data was replaced. Delete it if you do not need its writes." ;;
          large) echo "$name stays, since all newer backups have less than half its size. Delete it if no data was lost." ;;
          foreign) echo "$name stays, since another database or another cluster has written it. See $PAGE#which-backups-are-deleted." ;;
          outdated)
            delete "$name"
            if has_file "$listing" "$name.verified"; then delete "$name.verified"; fi
            ;;
        esac
      done
      [ -n "$(newest_in_series "$listing" "$(cluster_id)")" ] || echo "Warning: $(wait_warning)"
    }

    wait_warning() {
      echo "A restore from this folder would wait for you to name a backup. $(reason_to_wait "$listing" "$(cluster_id)")
    See $PAGE#when-a-restore-would-wait."
    }

    # download [NAME]: downloads the named backup for restoreFrom. The default is the newest backup whose data no
    # rollback has replaced.
    download() {
      if [ $# -gt 0 ]; then
        read_listing
        has_file "$listing" "$1" || fail "There is no file $1 in $FOLDER. These are there (size, name):
    $listing"
        fetch "$1"
        return
      fi
      read_backups
      # The folder may be that of another server, so it does not matter whether this cluster has written to it.
      name=$(newest_in_series "$listing" '')
      [ -n "$name" ] || fail "$(reason_to_wait "$listing" '')
    Name a backup in RestoreSource.fromBucket(bucket, { file })."
      larger=$(much_larger "$backups")
      if [ "$name" != "$(newest "$backups")" ]; then
        echo "The server went back to $name after its last backup, so that file is restored."
      elif [ -n "$larger" ]; then
        echo "Warning: the newest backup has less than half the size of $larger. If data was lost in between, name that file in restoreFrom."
      fi
      fetch "$name"
    }

    list() {
      read_listing
      echo "$listing"
    }

    # has_note NAME: the cluster at the end of the name is ignored, because a volume keeps its notes when it moves to another cluster.
    has_note() {
      has_file "$(printf '%s\n' "$listing" | sed -E 's/-[0-9a-f]{8}$//')" "${1%-*}"
    }

    # add_notes NAME...: creates each of these notes, in this order, unless the bucket folder has it. bucket-files.sh describes the notes.
    add_notes() {
      read_listing
      for name in "$@"; do
        has_note "$name" || put_note "$name" || fail "$name cannot be written to $FOLDER, for the reason above."
        listing="$listing
    0 $name"
      done
    }

    # Downloads the backup that a restore would load. If a restore would wait, the trial still tests a backup, and record_trial then fails.
    download_for_trial() {
      read_backups
      name=$(newest_in_series "$listing" "$(cluster_id)")
      if [ -z "$name" ]; then
        wait_warning > /notes/warning
        name=$(newest "$backups" "$(cluster_id)")
      fi
      fetch "$name"
      echo "$name" > /notes/name
    }

    record_trial() {
      name=$(cat /notes/name)
      date -u +%Y-%m-%dT%H:%M:%SZ > /notes/passed
      put /notes/passed "$name.verified" || fail "$name can be restored, but that cannot be noted in the bucket, for the reason above."
      echo "$FOLDER/$name has passed the trial restore."
      [ ! -e /notes/warning ] || fail "The Job fails nevertheless. $(cat /notes/warning)"
    }

    check_keys
    choose_provider
    "$@"
  change-password.sh: |
    #!/bin/bash
    # change-password.sh ROLE: gives the administrator or the application's user the password on standard input.
    set -euo pipefail
    . /scripts/lib.sh

    is_primary || fail "Run this in $FIRST_POD."
    [ -n "${POSTGRES_PASSWORD:-}" ] || fail "This server runs without passwords. Give it credentials first."
    # The dot keeps the shell from removing a final newline, which the Secret will contain too.
    password=$(cat; echo .)
    export NEW_PASSWORD=${password%.}
    check_password "${1:-}" "$NEW_PASSWORD"

    case ${1:-} in
      postgres)
        REPLICATION_PASSWORD=$(POSTGRES_PASSWORD=$NEW_PASSWORD replication_password) private_sql <<'END'
    \getenv password NEW_PASSWORD
    \getenv replication_password REPLICATION_PASSWORD
    BEGIN;
    ALTER ROLE postgres PASSWORD :'password';
    ALTER ROLE replication PASSWORD :'replication_password';
    COMMIT;
    END
        ;;
      "${APP_USER:-postgres}")
        private_sql --set role="$1" <<'END'
    \getenv password NEW_PASSWORD
    ALTER ROLE :"role" PASSWORD :'password';
    END
        ;;
      *) fail "Name the role: postgres${APP_USER:+ or $APP_USER}." ;;
    esac
    echo "The password of $1 is changed. Put it into the Secret now: at its next start, the primary sets the password that the Secret contains."
  choose-backup.sh: |
    #!/bin/sh
    # The steps of fetch-backup.sh, which decide what data an empty server starts with and download that data. Each file in /recovery becomes a
    # variable. These variables exist in addition to those of bucket.sh:
    #   WHEN_EMPTY                        restore, wait or start-empty
    #   CHOSEN_FILE, CHOICE               the backup that whenEmpty names, and a hash of that prop
    #   RESTORE_ADDRESS, RESTORE_SOURCE, ATTEMPT  where restoreFrom is served, its hash, and restoreAttempt
    #   SOURCE_FILE                       the file that restoreFrom names
    #   SOURCE_SERVER, SOURCE_NAMESPACE   the server whose backups restoreFrom loads, if those backups are in the same bucket
    #   SOURCE_IS_OWN_CLAIM               set if restoreFrom loads the newest backup on the server's own PVC
    set -eu
    . /scripts/exchange.sh
    . /scripts/bucket-files.sh
    . /scripts/bucket-series.sh

    ERROR=$RECOVERY/error
    LONGEST_PAUSE=3600
    HOW_TO_START_EMPTY='To start without data, set whenEmpty: WhenEmpty.startEmpty(), and remove it again once the server is ready.'

    # Sets $DOWNLOAD to a file name that only this pod uses. A download that was killed with its container leaves a file of the backup's full
    # size under a similar name, which is deleted.
    prepare_download() {
      [ -s "$RECOVERY/download" ] || put "$RECOVERY/download" "restore.download-$(od -An -N4 -tx4 /dev/urandom | tr -d ' ')"
      DOWNLOAD=$(cat "$RECOVERY/download")
      rm -f "$VOLUME/$DOWNLOAD"*
    }

    # The kubelet replaces the link ..data when the ConfigMap changes. Resolving the link once gives values from a single version of the
    # ConfigMap.
    read_settings() {
      for file in "$(readlink -f /recovery/..data)"/*; do
        value=$(cat "$file")
        export "${file##*/}=$value"
      done
      FOLDER=$BUCKET/$NAMESPACE/$SERVER
    }

    # bucket ARGUMENT...: runs a step of bucket.sh, and writes its errors to $ERROR. The Secret with the keys is an optional volume, so its
    # files may be missing.
    bucket() (
      exec 2> "$ERROR"
      if [ -d /bucket-keys ]; then
        if ! RCLONE_S3_ACCESS_KEY_ID=$(cat /bucket-keys/id/key) || ! RCLONE_S3_SECRET_ACCESS_KEY=$(cat /bucket-keys/secret/key); then
          echo "The Secret with the keys of the bucket does not exist, or lacks one of them." > "$ERROR"
          exit 1
        fi
        export RCLONE_S3_ACCESS_KEY_ID RCLONE_S3_SECRET_ACCESS_KEY
      fi
      BACKUP_FILE=$VOLUME/${DOWNLOAD:-} exec /scripts/bucket.sh "$@"
    )

    # Prints the last error without its time and request IDs, so that a repeated error is not logged as a new one.
    last_error() {
      tail -n 2 "$ERROR" | sed -E -e 's|^[0-9/]{10} [0-9:]{8} ||' -e 's/(RequestID|HostID): [^,]*, //g'
    }

    # say VERDICT TEXT: logs the text if the answer has changed, and passes the answer to the server's container if a request is open.
    say() {
      [ "$1
    $2" = "$(cat "$ANSWER" 2> /dev/null)" ] || echo "$2"
      [ ! -e "$REQUEST" ] || put "$ANSWER" "$1
    $2"
    }

    # answer VERDICT TEXT: gives the answer and ends the step.
    answer() {
      say "$@"
      exit
    }

    # wait_because TEXT
    wait_because() {
      answer wait "No member has data, and the server waits. $1
    See $PAGE#why-a-server-waits."
    }

    # how_to_name FILE
    how_to_name() {
      again=''
      [ "$1" != "${CHOSEN_FILE:-}" ] || again=', attempt: <a number that you have not used>'
      echo "whenEmpty: WhenEmpty.restoreBackup({ file: '$1'$again })"
    }

    # is_paused NAME: succeeds if loading NAME has failed recently. The pause grows with each failure, because each attempt downloads the file
    # again.
    is_paused() {
      [ -e "$FAILURES" ] && awk -v name="$1" -v now="$(date +%s)" -v longest="$LONGEST_PAUSE" '
        $1 == name { count++; last = $2 }
        END { pause = 60 * count * count; exit !(count && now - last < (pause < longest ? pause : longest)) }' "$FAILURES"
    }

    # wait_after_failed_load NAME
    wait_after_failed_load() {
      verified=$(last_verified "$listing" "$1")
      if [ -n "$verified" ]; then
        advice="The last other backup that has passed a trial restore is $(describe "$verified"). To restore it, set $(how_to_name "$verified") in backup."
      else
        advice="No other backup of this database has passed a trial restore. To restore another one, set $(how_to_name '<name>') in backup. The newest are:
    $(backups_in "$listing" | cut -d ' ' -f 1 | tail -n 10)"
      fi
      wait_because "$1 did not load, and is tried again later. The previous log of the server's container has the reason.
    $advice"
    }

    # restore NAME [CHOICE]
    restore() {
      ! is_paused "$1" || wait_after_failed_load "$1"
      [ -e "$ANSWER" ] || say wait "No member has data. Downloading $1."
      prepare_download
      bucket fetch "$1" || wait_because "$1 cannot be downloaded:
    $(last_error)"
      answer "backup $DOWNLOAD $1 ${2:-}" "No member has data. Restoring $(describe "$1").${warning:-}"
    }

    restore_chosen() {
      has_file "$listing" "$CHOSEN_FILE" || wait_because "whenEmpty names $CHOSEN_FILE, which is not in $FOLDER. The newest backups there are:
    $(backups_in "$listing" | cut -d ' ' -f 1 | tail -n 10)"
      restore "$CHOSEN_FILE" "$CHOICE"
    }

    restore_source() {
      ! is_paused "$RESTORE_SOURCE" || wait_because "The data of restoreFrom did not load, and is fetched again later. The previous log of the server's container has the reason."
      prepare_download
      /scripts/restore-once.sh fetch_once "$RESTORE_ADDRESS" "$VOLUME/$DOWNLOAD" > "$ERROR" 2>&1 || {
        rm -f "$VOLUME/$DOWNLOAD"*
        answer wait "$(cat "$ERROR")"
      }
      answer "source $DOWNLOAD $RESTORE_SOURCE $(note_of_source)" "No member has data. Loading the data of restoreFrom."
    }

    # Prints the beginning of the note that tells the bucket what restoreFrom has loaded. The server's own newest backup continues its history,
    # and any other data begins a new one. The newest backup on the server's PVC may be one that a rollback has replaced.
    note_of_source() {
      if is_source_in_own_folder && [ -n "${SOURCE_FILE:-}" ]; then
        echo "$SOURCE_FILE.loaded"
      elif is_source_own_newest || { [ -n "${SOURCE_IS_OWN_CLAIM:-}" ] && [ -n "${next:-}" ] && [ "$next" = "$(newest "$backups")" ]; }; then
        echo "$next.restored"
      else
        echo "$RESTORE_SOURCE.loaded"
      fi
    }

    # Prints the time of the backup that restoreFrom loads, or nothing if that is not known.
    time_of_source() {
      if [ -n "${SOURCE_FILE:-}" ]; then
        time_of "$SOURCE_FILE"
      elif [ -n "${SOURCE_SERVER:-}" ]; then
        source_listing=$(SERVER=$SOURCE_SERVER NAMESPACE=${SOURCE_NAMESPACE:-$NAMESPACE} bucket list) || return 0
        time_of "$(SERVER=$SOURCE_SERVER newest_in_series "$source_listing" '')"
      fi
    }

    is_source_in_own_folder() {
      [ "${SOURCE_NAMESPACE:-$NAMESPACE}/${SOURCE_SERVER:-}" = "$NAMESPACE/$SERVER" ]
    }

    is_source_own_newest() {
      is_source_in_own_folder && [ -z "${SOURCE_FILE:-}" ]
    }

    # is_used HASH
    is_used() {
      has_file "$listing" "$1.used"
    }

    has_new_choice() {
      [ -n "${CHOICE:-}" ] && ! is_used "$CHOICE"
    }

    # Succeeds if the data of restoreFrom cannot be older than the server's own backups, or if the user has asked for that data since the
    # backups were made.
    source_comes_first() {
      if is_used "$RESTORE_SOURCE" && has_new_choice; then return 1; fi
      if is_source_own_newest; then
        [ -n "$next" ]
        return
      fi
      if [ -z "$backups" ] || [ -n "${SOURCE_IS_OWN_CLAIM:-}" ]; then return 0; fi
      ! is_used "$RESTORE_SOURCE" || return 1
      [ "$ATTEMPT" -le 1 ] || return 0
      source_time=$(time_of_source)
      [ -n "$source_time" ] && [ "$source_time" -ge "$(time_of "$(newest "$backups")")" ]
    }

    wait_for_choice_of_source() {
      wait_because "restoreFrom is set, but the server has backups of its own that may be newer. The last one is $(describe "$(newest "$backups")").
    To restore from its own backups, remove restoreFrom and set whenEmpty: WhenEmpty.restoreNewest() in backup. To load restoreFrom anyway, set restoreAttempt: $((ATTEMPT + 1))."
    }

    wait_for_name() {
      wait_because "$(reason_to_wait "$listing" "$cluster")
    To restore a backup, set $(how_to_name '<name>') in backup. To load other data, set restoreFrom.
    $HOW_TO_START_EMPTY"
    }

    follow_when_empty() {
      name=$next
      [ -n "$name" ] || wait_for_name
      [ "$WHEN_EMPTY" = restore ] || wait_because "It has backups in $FOLDER, and would continue from $(describe "$name").
    To restore that backup, set whenEmpty: WhenEmpty.restoreNewest() in backup. $HOW_TO_START_EMPTY"
      larger=$(much_larger "$backups")
      if [ -n "$larger" ] && [ "$name" = "$(newest "$backups")" ]; then
        warning=" Warning: it has less than half the size of $larger. If data was lost in between, go back to that backup."
      fi
      if [ "${CHOSEN_FILE:-$name}" != "$name" ]; then
        warning="${warning:-} whenEmpty names $CHOSEN_FILE, but that choice has been used, or was made while the server had data."
      fi
      restore "$name"
    }

    first_data() {
      if [ "$WHEN_EMPTY" = start-empty ] && ! is_source_own_newest; then
        [ -z "${RESTORE_SOURCE:-}" ] || restore_source
        answer empty "No member has data, and whenEmpty says to start without any. Remove WhenEmpty.startEmpty() now, or the server also starts empty the next time that it loses its volumes."
      fi
      listing=$(bucket list) || wait_because "It cannot tell whether it has backups in $FOLDER:
    $(last_error)
    Check the keys and the name of the bucket. $HOW_TO_START_EMPTY"
      backups=$(backups_in "$listing")
      cluster=$(/scripts/bucket.sh cluster_id)
      next=$(newest_in_series "$listing" "$cluster")
      if [ -n "${RESTORE_SOURCE:-}" ] && source_comes_first; then
        restore_source
      elif has_new_choice; then
        restore_chosen
      elif is_source_own_newest; then
        wait_for_name
      elif [ -n "${RESTORE_SOURCE:-}" ]; then
        wait_for_choice_of_source
      elif [ "$(replay "$listing" "$cluster")" = none ]; then
        answer empty "No member has data, and there is no backup in $FOLDER. The server starts empty."
      else
        follow_when_empty
      fi
    }

    try_rollback() {
      listing=$(bucket list) || return
      ! is_used "$ROLLBACK" || answer used "$ROLLBACK_IS_SKIPPED"
      has_file "$listing" "$ROLLBACK_FILE" || answer refused "There is no file $ROLLBACK_FILE in $FOLDER. The newest backups there are:
    $(backups_in "$listing" | cut -d ' ' -f 1 | tail -n 10)"
      prepare_download
      bucket fetch "$ROLLBACK_FILE" || return
      answer "backup $DOWNLOAD $ROLLBACK_FILE" "Downloaded $ROLLBACK_FILE."
    }

    # The server is down during a rollback, so the download is tried only twice instead of waiting until the bucket is reachable.
    rollback() {
      try_rollback || sleep 5
      try_rollback || answer refused "$ROLLBACK_FILE cannot be downloaded:
    $(last_error)"
    }

    # The file names come from the server's container, which has no access to the bucket. So only names in the format of a note are uploaded.
    # The notes about loads come first, the oldest of them first: a prop that counts as used without them would let abandoned data return.
    notes() {
      cluster=$(/scripts/bucket.sh cluster_id)
      files=$(for file in "$NOTES"/*; do echo "${file##*/}"; done)
      loads=$(echo "$files" | sed -nE "s/^[[:alnum:]_.=@+-]+\.(loaded|restored)-([0-9]{8}T[0-9]{6}Z)\$/\2 &-$cluster/p" | sort | cut -d ' ' -f 2)
      used=$(echo "$files" | sed -nE '/^[a-z][0-9a-f]{15}\.used$/p')
      # shellcheck disable=SC2086 # The names have no spaces.
      set -- $loads $used ${CHOICE:+"$CHOICE.used"} ${RESTORE_SOURCE:+"$RESTORE_SOURCE.used"}
      [ $# -gt 0 ] || return 0
      bucket add_notes "$@" && return
      echo "The bucket does not know yet what the server has loaded, and this is tried again: $(last_error)"
      return 1
    }

    read_settings
    "$@"
  declared.sql: |
    -- Creates the role :user, and gives it the attributes and memberships in :options. An attribute or a membership is revoked only if an
    -- earlier run declared it and this run does not.
    SELECT format('CREATE ROLE %I', :'user') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user') \gexec

    SELECT oid AS id, ARRAY(SELECT word FROM string_to_table(:'options', ' ') word WHERE word ~ '^(superuser|createdb|role)=') AS wanted,
      ARRAY(SELECT string_to_table(substring(setting FROM '^cdk8s\.declared=(.*)'), ' ') FROM unnest(rolconfig) setting) AS earlier
    FROM pg_roles WHERE rolname = :'user' \gset

    BEGIN;
    SELECT format('ALTER ROLE %I %s; SELECT %L', rolname, change, format('The role %s now has the attribute %s, as the program declares.', rolname, change))
    FROM pg_roles, LATERAL (VALUES
      ('SUPERUSER', NOT rolsuper AND 'superuser=true' = ANY (:'wanted')),
      ('CREATEDB', NOT rolcreatedb AND 'createdb=true' = ANY (:'wanted')),
      ('NOCREATEDB', rolcreatedb AND 'createdb=true' = ANY (:'earlier') AND 'createdb=true' <> ALL (:'wanted'))) changes (change, is_due)
    WHERE oid = :id AND is_due \gexec

    SELECT :revocation, format('SELECT %L', format('The role %s is no longer a member of %s, as the program declares.', :'user', roleid::regrole))
    FROM pg_auth_members, concat('role=', pg_get_userbyid(roleid)) word WHERE member = :id AND word = ANY (:'earlier') AND word <> ALL (:'wanted') \gexec

    -- A missing role of memberOf is not created here, because the application's migration that creates the role would then fail.
    SELECT CASE WHEN granted.oid IS NULL THEN format('SELECT %L', format('The role %s of memberOf does not exist, so %s is not a member of it yet.', name, :'user'))
      ELSE format('GRANT %I TO %I; SELECT %L', name, :'user', format('The role %s is now a member of %s, as the program declares.', :'user', name)) END
    FROM unnest(:'wanted'::text[]) word CROSS JOIN substring(word FROM '^role=(.*)') name LEFT JOIN pg_roles granted ON rolname = name
    -- A user that creates a role gets a row in pg_auth_members that only allows administering the role. Such a row has set_option = false and
    -- does not count. The column is read through JSON, because Postgres 15 lacks it.
    WHERE name IS NOT NULL AND NOT EXISTS (
      SELECT FROM pg_auth_members known WHERE member = :id AND roleid = granted.oid AND coalesce((to_jsonb(known) -> 'set_option')::boolean, true)) \gexec

    SELECT CASE WHEN :'wanted' = '{}' THEN format('ALTER ROLE %I RESET cdk8s.declared', :'user')
      ELSE format('ALTER ROLE %I SET cdk8s.declared = %L', :'user', array_to_string(:'wanted'::text[], ' ')) END
    WHERE :'wanted' <> :'earlier' \gexec
    COMMIT;
  demote-objects.sql: |
    -- Runs in each database before the :roles lose their superuser status. See rights.sh.
    -- Event triggers and foreign data wrappers move to postgres. Only a superuser can be made their owner, so a later backup that names another
    -- owner could not be loaded unchanged.
    SET session_replication_role = replica;
    SELECT format('ALTER %s %I OWNER TO postgres; SELECT %L', kind, name,
      format('In %s, the %s %I moves from %s to postgres, because its owner must be a superuser.', current_database(), kind, name, owner::regrole))
    FROM (
      SELECT 'event trigger', evtname, evtowner FROM pg_event_trigger
      UNION ALL SELECT 'foreign data wrapper', fdwname, fdwowner FROM pg_foreign_data_wrapper) objects (kind, name, owner)
    WHERE owner = ANY (:'roles'::oid[]) \gexec

    -- A view reads and writes its tables with the rights of its owner. Without these grants, it would stop working for all its users.
    SELECT DISTINCT format('GRANT %s ON %s TO %s; SELECT %L', privileges, used.oid::regclass, views.relowner::regrole,
      format('In %s, %s gets %s on the table %s, which its view %s uses.', current_database(), views.relowner::regrole, privileges, used.oid::regclass, views.oid::regclass))
    FROM pg_class views JOIN pg_rewrite rule ON ev_class = views.oid
      JOIN pg_depend ON classid = rule.tableoid AND objid = rule.oid AND refclassid = views.tableoid
      JOIN pg_class used ON used.oid = refobjid,
      LATERAL (SELECT CASE WHEN views.relkind = 'v' AND pg_relation_is_updatable(views.oid, false) > 0 THEN 'SELECT, INSERT, UPDATE, DELETE' ELSE 'SELECT' END) needed (privileges)
    WHERE views.relowner = ANY (:'roles'::oid[]) AND views.relkind IN ('v', 'm') AND used.relowner <> views.relowner AND used.relkind IN ('r', 'p', 'v', 'm', 'f')
      -- OIDs below 16384 belong to system objects. Some of those, such as the table of passwords, are only for superusers.
      AND used.oid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend part WHERE part.classid = used.tableoid AND part.objid = used.oid AND part.deptype = 'e') \gexec

    -- Functions only get a warning, because the catalogs do not show which privileges the body of a function needs.
    SELECT format('In %s, the SECURITY DEFINER function %s no longer runs as a superuser, but with the rights of %s.', current_database(), oid::regprocedure, proowner::regrole)
    FROM pg_proc WHERE prosecdef AND proowner = ANY (:'roles'::oid[]) ORDER BY 1;

    -- Marks the roles for handover.sql, because the cdk8s app may declare one of them as the user of this database, now or later.
    SELECT format('ALTER ROLE %I IN DATABASE %I SET cdk8s.handover = former_superuser', rolname, datname) FROM pg_roles, pg_database
    WHERE pg_roles.oid = ANY (:'roles'::oid[]) AND datname = current_database() AND datname NOT IN ('postgres', 'template1') \gexec
  demote-roles.sql: |
    -- Removes the superuser status of the :roles. Also revokes the memberships through which they could regain that status, except for
    -- memberships that :options declares.
    BEGIN;
    SELECT format('ALTER ROLE %I NOSUPERUSER NOCREATEROLE NOREPLICATION NOBYPASSRLS; SELECT %L', rolname,
      format('The role %s is no longer a superuser. To keep one, declare it with superuser: true.', rolname))
    FROM pg_roles WHERE oid = ANY (:'roles'::oid[]) AND rolsuper \gexec

    \set revocations 'SELECT ' :revocation ', format(''SELECT %L'', format(''The role %s is no longer a member of %s, which leads to a superuser or to the files and programs of the server.'', member::regrole, roleid::regrole))'
    \set undeclared 'member = ANY (' :'roles' '::oid[]) AND ''role='' || pg_get_userbyid(roleid) <> ALL (string_to_array(' :'options' ', '' ''))'

    -- Direct memberships in a superuser role are revoked first. A group that no longer leads to a superuser afterwards can keep its members.
    :revocations FROM pg_auth_members WHERE :undeclared AND roleid IN (SELECT oid FROM pg_roles WHERE rolsuper) \gexec
    :revocations FROM pg_auth_members WHERE :undeclared AND pg_get_userbyid(roleid) ~ '^pg_(execute_server_program|(read|write)_server_files)$' \gexec
    :revocations FROM pg_auth_members WHERE :undeclared AND EXISTS (
      SELECT FROM pg_roles WHERE (rolsuper OR rolname ~ '^pg_(execute_server_program|(read|write)_server_files)$') AND pg_has_role(roleid, oid, 'MEMBER')) \gexec
    COMMIT;
  dumps.sh: |
    # shellcheck shell=bash disable=SC2034
    # Definitions that are shared by the scripts that write a dump and by restore.sh, which loads the dump.

    # A dump of a whole server is complete only if it ends with this line.
    END_OF_SERVER_DUMP='-- PostgreSQL database cluster dump complete'
    # The prefix of the SQL comments in which a dump lists the parts of the source server that were not copied.
    LEFT_OUT='The copy leaves out '

    # Reads a pg_dump archive from standard input, and prints the SQL that creates its database with the owner, settings and privileges.
    archive_properties() {
      # No schema can be named pg_none, so pg_restore selects no object. cat reads the remaining input, so that the writer
      # of the pipe can finish.
      pg_restore --file=- --create --no-tablespaces --schema=pg_none && cat > /dev/null
    }

    # Turns the CREATE DATABASE statement of a dump into a comment. restore.sh reads that comment, and creates the database itself
    # before it loads the dump.
    without_creation() {
      LC_ALL=C sed '1,/^CREATE DATABASE /s/^CREATE DATABASE /-- &/'
    }
  exchange.sh: |
    # shellcheck shell=sh disable=SC2034
    # The files through which recovery.sh, in the server's container, and fetch-backup.sh talk to each other.

    PAGE=node_modules/cdk8s-stateful/docs/guides/recovery.md

    # Contains the request of the server's container: "first-data" or "rollback".
    REQUEST=$RECOVERY/request
    # The first line of the answer is "VERDICT [DOWNLOAD NAME [CHOICE]]", and the other lines are text for the log. The verdicts are:
    #   wait, empty     the server keeps waiting, or starts without data
    #   backup          the file DOWNLOAD on the volume is the backup NAME. CHOICE is a hash of the prop that names the backup
    #   source          the file DOWNLOAD is the data of restoreFrom, whose hash is NAME. CHOICE is the beginning of the note about this load
    #   used, refused   the rollback has happened before, or cannot be done
    ANSWER=$RECOVERY/answer
    # LOADING names the data that the server is loading. FAILURES has a line "NAME TIME" for each load that has failed.
    LOADING=$RECOVERY/loading
    FAILURES=$RECOVERY/failures
    # This file exists once the primary has data.
    HAS_DATA=$RECOVERY/has-data
    # Contains the code with which fetch-backup.sh exits once, so that an alert can report the event. alerts.ts uses the same numbers.
    EVENT=$RECOVERY/event
    RESTORED=80 ROLLBACK_FAILED=81
    # For each file in this folder, an empty file is created in the bucket, where it outlasts the volume. bucket-files.sh describes the names.
    NOTES=$VOLUME/bucket-notes

    ROLLBACK_IS_SKIPPED='This rollback has been used before, so it is not repeated. To repeat it, raise the attempt in rollBackTo.'

    # put FILE TEXT: the other container sees all of the text or none of it.
    put() {
      printf '%s\n' "$2" > "$1.new"
      mv "$1.new" "$1"
    }

    # read_verdict ANSWER: sets $verdict, $download, $name and $choice.
    read_verdict() {
      read -r verdict download name choice <<END
    $1
    END
    }

    # text_of ANSWER
    text_of() {
      printf '%s\n' "$1" | sed 1d
    }

    # describe NAME: prints the name of a backup, followed by the time at which the backup was made if the name contains that time.
    describe() {
      printf '%s\n' "$1" |
        sed -E 's/^.*-([0-9]{4})([0-9]{2})([0-9]{2})T([0-9]{2})([0-9]{2})([0-9]{2})Z-[0-9a-f]{8}-[0-9a-f]{8}\..*/&, which was made on \1-\2-\3 at \4:\5:\6 UTC/'
    }
  fetch-backup.sh: |
    #!/bin/sh
    # Runs in the sidecar container that has the keys of the bucket. The script is idle unless the server asks for data or has a note for the
    # bucket. It downloads to the volume only while the server's container holds the lock and waits, and uses a file name that no other pod
    # uses.
    #   VOLUME         the folder of the server's volume
    #   RECOVERY       the folder that both containers share
    #   ROLLBACK, ROLLBACK_FILE  as in recovery.sh
    set -u
    . /scripts/exchange.sh
    trap 'exit 0' TERM

    SECONDS_BETWEEN_LOOKS=10
    SECONDS_BETWEEN_UPLOADS=60

    # step NAME: each step reads the settings and the keys again, so a changed ConfigMap or Secret takes effect without a restart.
    step() {
      /scripts/choose-backup.sh "$1" &
      wait $!
    }

    pause() {
      sleep "$1" &
      wait $!
    }

    is_asked() {
      [ -e "$REQUEST" ] && { [ ! -e "$ANSWER" ] || [ "$(head -n 1 "$ANSWER")" = wait ]; }
    }

    answer_request() {
      case $(cat "$REQUEST") in
        first-data) step first_data ;;
        rollback) step rollback ;;
      esac
      ! is_asked || pause "$SECONDS_BETWEEN_LOOKS"
    }

    # Changed settings also trigger an upload: a backup that whenEmpty names while the server has data must be marked as used, so that it is
    # never loaded later. The function starts no process unless something has changed.
    upload_notes() {
      [ -e "$HAS_DATA" ] || return 0
      # shellcheck disable=SC3013 # BusyBox and dash have -nt.
      [ -z "$is_uploaded" ] || [ /recovery/..data -nt "$RECOVERY/uploaded" ] || [ "$HAS_DATA" -nt "$RECOVERY/uploaded" ] || return 0
      [ "$(date +%s)" -ge "$next_upload" ] || return 0
      touch -d "@$(($(date +%s) - 1))" "$RECOVERY/uploaded"
      if step notes; then is_uploaded=yes; else is_uploaded='' next_upload=$(($(date +%s) + SECONDS_BETWEEN_UPLOADS)); fi
    }

    # kube-state-metrics reports the last exit code of a container, so the alerts need no additional exporter.
    restart_for_alert() {
      code=$(cat "$EVENT")
      rm "$EVENT"
      case $code in
        "$RESTORED") echo "The server has loaded a backup. This container restarts once, so that the alert ServerRestored fires." ;;
        "$ROLLBACK_FAILED") echo "A rollback has failed. This container restarts once, so that the alert ServerRollbackFailed fires." ;;
        *) return ;;
      esac
      exit "$code"
    }

    is_uploaded='' next_upload=0
    while pause 2; do
      if is_asked; then answer_request; fi
      [ ! -e "$EVENT" ] || restart_for_alert
      upload_notes
    done
  fill.sh: |
    #!/bin/bash
    # fill.sh SETTING...: creates the data of a member with an empty disk. The data is written to a temporary folder, which
    # is renamed when it is complete.
    # A standby copies the primary. The primary copies the standby that is furthest ahead, and creates a new database only
    # if all standbys are empty.
    set -euo pipefail
    . /scripts/lib.sh
    . /scripts/history.sh
    . /scripts/recovery-hook.sh

    NEW=$PGDATA.new
    BACKUP=$VOLUME/restore.sql.gz
    settings=("$@")

    export PGHOST=$PRIVATE
    rm -rf "$NEW"

    # init_folder ARGUMENT...: runs initdb. initdb needs a user name, so nss_wrapper supplies one if the platform has
    # assigned a user ID without a name.
    init_folder() (
      if ! id -un &> /dev/null; then
        export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD=$PGHOST/passwd NSS_WRAPPER_GROUP=/etc/group
        echo "postgres:x:$(id -u):$(id -g)::/:/bin/false" > "$NSS_WRAPPER_PASSWD"
      fi
      initdb --username=postgres --auth=reject --encoding=UTF8 --no-instructions "$@" > /dev/null
    )

    # copy HOST ARGUMENT...
    copy() {
      rm -rf "$NEW"
      PGPASSWORD=$(replication_password) pg_basebackup --dbname="$(login "$1" replication)" --no-password --pgdata="$NEW" --checkpoint=fast "${@:2}"
    }

    # Shows the primary that this member is empty, by listening at empty_port until the primary answers. Not answering would prove nothing,
    # because a member with data may just be down. The listener is a tiny Postgres server, because the image has no other program that listens.
    wait_as_empty() {
      local folder=$PGHOST/empty options=()
      # If the node has huge pages and the pod has none, an attempt to use huge pages can crash initdb with a bus error.
      if is_at_least 16; then options=(--set=huge_pages=off); fi
      init_folder --pgdata="$folder" --no-sync --wal-segsize=1 "${options[@]}"
      postgres -D "$folder" --port="$(empty_port "$POD_NAME")" '--listen_addresses=*' --unix_socket_directories= \
        --shared_buffers=1MB --huge_pages=off --fsync=off --log_min_messages=panic &
      # shellcheck disable=SC2034 # lib.sh reads it.
      server=$!
      until primary_answers; do
        check_server
        sleep 2
      done
      stop_server
      rm -rf "$folder"
    }

    copy_primary() {
      local started=$SECONDS
      until keep_slot "$POD_NAME" ask "$PRIMARY_HOST" && copy "$PRIMARY_HOST" --slot="$(slot_of "$POD_NAME")"; do
        report "This standby has an empty disk. It waits for a copy from the primary."
        # Pauses for as long as the attempt took, so that a copy that keeps failing late (on a small disk, for example) does not load the
        # primary all the time.
        if primary_answers; then sleep $((2 + SECONDS - started)); else wait_as_empty; fi
        started=$SECONDS
      done
    }

    # state_of POD: prints "empty", "silent (REASON)" or "has SYSTEM_IDENTIFIER TIMELINE WAL_POSITION".
    state_of() {
      local host=$1.$MEMBER_DOMAIN answer system timeline position
      if is_empty "$1"; then
        echo empty
        return
      fi
      # The query returns the standby's position only after the standby has replayed all the WAL that it has.
      answer=$(ask "$host" --command=IDENTIFY_SYSTEM --command="
        SELECT pg_last_wal_replay_lsn() - '0/0' FROM pg_stat_activity
        WHERE current_setting('cdk8s.member', true) = '$1' AND backend_type = 'startup'
          AND wait_event IN ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')" 2> "$PGHOST/error") || {
        echo "silent (no answer at port $(empty_port "$1"), where it listens if it is empty; at port 5432: $(head -n 1 "$PGHOST/error"))"
        return
      }
      read -r system timeline _ _ position <<< "${answer//$'\n'/ }"
      if [ -n "$position" ]; then echo "has $system $timeline $position"; else echo "silent (it is not a standby that has replayed all its WAL, or its DNS name leads to another member)"; fi
    }

    # Sets $copies to one line for each member with data, beginning with the member that is furthest ahead. Fails while a member does not answer
    # or the copies conflict.
    find_copies() {
      local member states silent
      states=$(for member in $(other_members); do echo "$member $(state_of "$member")"; done)
      silent=$(awk '$2 == "silent"' <<< "$states")
      copies=$(awk '$2 == "has" { print $1, $3, $4, $5 }' <<< "$states" | sort -k 3,3nr -k 4,4nr)
      if [ -n "$silent" ]; then
        report "This primary has an empty disk. It waits until these members say whether they have data:
    $silent
    If such a member runs, check that your network policies and your mesh let both ports pass. To give up its data, delete its PVC and its pod."
        return 1
      elif [ "$(cut -d ' ' -f 2 <<< "$copies" | sort -u | wc -l)" -gt 1 ]; then
        report "This primary has an empty disk, and the others have different databases (member, database, timeline, position):
    $copies
    Delete the PVC and the pod of each member whose data you do not want."
        return 1
      fi
      have_one_history
    }

    # Succeeds if the first member in $copies has all writes of the other members. Standbys can diverge if one of them followed a primary with
    # an older disk while another was down.
    have_one_history() {
      local first=${copies%% *} rest member relation
      rest=$(awk 'NR > 1 { print $1 }' <<< "$copies")
      for member in $rest; do
        relation=$(compare "$first" "$member") || return
        [ "$relation" = newer ] || continue
        report "This primary has an empty disk, and $first and $member each have writes that the other lacks.
    Delete the PVC and the pod of each member whose data you do not want. See $PAGE#an-older-disk."
        return 1
      done
    }

    # take_over POD POSITION: makes this primary a copy of the standby POD. A base backup of a standby may lack the last writes, so
    # the copy replicates from the standby up to POSITION. Promoting the copy then begins a new timeline, which no member with
    # different writes can follow by mistake.
    take_over() {
      local host=$1.$MEMBER_DOMAIN limits member
      echo "This primary has an empty disk. It copies $1, which is furthest ahead."
      copy "$host"
      touch "$NEW/standby.signal"
      mapfile -t limits < <(standby_limits "$NEW" "${settings[@]}")
      PGPASSWORD=$(replication_password) start_private_server "$NEW" "${settings[@]}" "${limits[@]}" --primary_conninfo="$(standby_login "$host")" --primary_slot_name=
      for member in $(other_members); do keep_slot "$member" sql; done
      until [ "$(sql --command="SELECT pg_last_wal_replay_lsn() - '0/0' >= $2")" = t ]; do
        check_server
        sleep 1
      done
      [ "$(sql --command='SELECT pg_promote(true, 3600)')" = t ] || fail "The copy of $1 was not promoted. The next start tries again from the beginning."
      stop_server
    }

    # configured NAME: prints the value that the setting will have on the real server, in the setting's own unit.
    configured() {
      postgres -C "$1" -D "$NEW" "${settings[@]}"
    }

    # Prints maintenance_work_mem in kilobytes for building indexes during a restore. The value is raised to 256 MB, but limited to a quarter of
    # the container's memory that shared_buffers leaves free. The user's own value is lowered only if it is more than half of that memory.
    index_memory() {
      local own wanted limit free
      own=$(configured maintenance_work_mem)
      wanted=$((own > 256 * 1024 ? own : 256 * 1024))
      limit=$(cat /sys/fs/cgroup/memory.max 2> /dev/null || cat /sys/fs/cgroup/memory/memory.limit_in_bytes 2> /dev/null) || true
      if [[ $limit =~ ^[0-9]+$ ]]; then
        free=$((limit / 1024 - $(configured shared_buffers) * 8))
        if ((wanted > free / 4)); then wanted=$((free / 4)); fi
        if ((wanted < own && own <= free / 2)); then wanted=$own; fi
      fi
      echo $((wanted > 4096 ? wanted : 4096))
    }

    # Prints max_wal_size in megabytes: at most a tenth of the free space, but at least the two WAL segments that Postgres requires.
    log_size() {
      local size least
      size=$(df -Pm "$VOLUME" | awk 'NR == 2 { print ($4 > 10240 ? 1024 : int($4 / 10)) }')
      least=$(LC_ALL=C pg_controldata "$NEW" | awk '/^Bytes per WAL segment/ { print 2 * $NF / 1048576 }')
      echo $((size > least ? size : least))
    }

    # A server that loads a backup has no clients, and the load starts over after a crash. So the server needs no durability until the flush at
    # the end of this script. These settings override the user's, because they come later on the command line. They are not stored in any file.
    loader_settings() {
      printf '%s\n' --fsync=off --full_page_writes=off --autovacuum=off "--maintenance_work_mem=$(index_memory)kB"
      # Old WAL segments are deleted instead of recycled, so most of them never have to be written to the disk.
      printf '%s\n' "--max_wal_size=$(log_size)MB" --wal_keep_size=0 --wal_recycle=off --wal_init_zero=off --wal_compression=off
      printf '%s\n' --archive_mode=off --checkpoint_warning=0 --log_checkpoints=off
      # wal_level=logical is kept, because logical replication slots and some extensions need it.
      [ "$(configured wal_level)" != logical ] || return 0
      # With wal_level=minimal, Postgres writes no WAL for new indexes, but refuses to start unless all features that read the WAL are off.
      printf '%s\n' --wal_level=minimal --max_wal_senders=0
      if is_at_least 17; then printf '%s\n' --summarize_wal=off --sync_replication_slots=off; fi
    }

    # A dump has no statistics for the planner. Autovacuum would collect them late, and neither it nor vacuumdb covers partitioned tables.
    analyze() {
      local database unlimited='-c statement_timeout=0 -c role=none'
      if is_at_least 17; then unlimited+=' -c transaction_timeout=0 -c event_triggers=off'; fi
      echo "Collecting statistics for the query planner."
      sql --record-separator-zero --command='SELECT datname FROM pg_database WHERE datallowconn' | while IFS= read -rd '' database; do
        PGDATABASE=$database PGOPTIONS=$unlimited sql --command=ANALYZE ||
          echo "ANALYZE has failed in the database $database, for the reason above. Its data is complete, but queries may be slow at first."
      done
    }

    restore() {
      echo "Restoring the backup."
      /scripts/restore.sh "$BACKUP" || fail "The backup cannot be restored, for the reason above. The next start tries again from the beginning."
    }

    run_init_scripts() {
      local LC_COLLATE=C file
      local -x PGDATABASE=${POSTGRES_DB:-postgres} PGOPTIONS="-c role=${APP_USER:-postgres}"
      for file in /init-scripts/*; do
        [ -e "$file" ] || continue
        echo "Running $file."
        case $file in
          *.sql) sql --file="$file" ;;
          *) bash -e "$file" ;;
        esac || fail "$file has failed. The next start tries again from the beginning."
      done
    }

    create() {
      local arguments for_loading=() no_limits=(--statement_timeout=0)
      [ -e "$BACKUP" ] || [ ! -e "$VOLUME/restore.pending" ] || fail "$(cat "$VOLUME/restore.pending")"
      if [ -n "${LOAD_INTO:-}" ]; then
        echo "Creating a second data folder for the rollback."
      else
        echo "No member has data. Creating the database."
      fi
      read -ra arguments <<< "${POSTGRES_INITDB_ARGS:-}"
      init_folder --pgdata="$NEW" --data-checksums --no-sync "${arguments[@]}"
      # Timeouts that the user has set for clients would cancel a long restore.
      if is_at_least 17; then no_limits+=(--transaction_timeout=0); fi
      if [ -e "$BACKUP" ]; then mapfile -t for_loading < <(loader_settings); fi
      start_private_server "$NEW" "${settings[@]}" "${no_limits[@]}" "${for_loading[@]}"
      if [ -e "$BACKUP" ]; then
        restore
        set_accounts
        analyze
      else
        set_accounts
        run_init_scripts
      fi
      stop_server
    }

    # Succeeds once the primary knows where its data comes from. Every attempt asks the members again, because a member may get its volume back
    # while the primary waits for the bucket.
    knows_first_data() {
      find_copies || return
      [ -n "$copies" ] || DATA=$PGDATA recovery may_create "$BACKUP"
    }

    if is_primary; then
      until knows_first_data; do sleep 2; done
      read -r donor _ _ position <<< "$copies"
      if [ -n "$donor" ]; then take_over "$donor" "$position"; else create; fi
    else
      copy_primary
    fi
    # Every file must be on the disk before the rename, which marks the data as complete.
    init_folder --pgdata="$NEW" --sync-only
    mv -T "$NEW" "$PGDATA"
    sync "$VOLUME"
  flush.sh: |
    # shellcheck shell=sh
    # flush PATH...: writes the files or folders to the disk. fsync is preferred, because the sync command of the published BusyBox image ignores
    # its arguments and waits for every file system of the node.
    flush() {
      if command -v fsync > /dev/null; then fsync "$@"; else sync "$@"; fi
    }
  handover.sql: |
    -- Runs in :database, and makes :user the owner of its objects. See rights.sh. The :reason decides which objects change owner:
    --   asked             all objects, because takeOwnership is set
    --   former_superuser  the objects of current and former superusers. The user gets all privileges on the objects of other roles
    --   new               all objects except those of another application, which is a login role whose objects are all in separate schemas
    --   unowned           as for new, plus SECURITY DEFINER functions, which must not run as the administrator who loaded them
    -- Unless the reason is "asked", an object keeps its owner if the change would let the user bypass row-level security, or if the object
    -- would stop working with the user's privileges.
    -- A former owner keeps all privileges, so that its other views and functions go on working.

    -- This turns the event triggers of the application off.
    SET session_replication_role = replica;
    SELECT oid AS heir FROM pg_roles WHERE rolname = :'user' \gset

    -- REASSIGN OWNED is not used, because it refuses the objects of the role postgres, and also changes the owner of other databases. Each
    -- object is changed in its own transaction, because a single transaction for all tables could run out of locks.
    WITH RECURSIVE catalogued (catalog, id, owner, kind) AS (
      SELECT tableoid, oid, nspowner, 'SCHEMA' FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
      UNION ALL SELECT tableoid, oid, relowner, 'TABLE' FROM pg_class
        WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
          -- A sequence that belongs to a column changes owner together with its table.
          AND NOT (relkind = 'S' AND EXISTS (
            SELECT FROM pg_depend WHERE classid = pg_class.tableoid AND objid = pg_class.oid AND deptype = 'a' AND refobjsubid > 0))
      UNION ALL SELECT tableoid, oid, typowner, 'TYPE' FROM pg_type
      UNION ALL SELECT tableoid, oid, proowner, 'ROUTINE' FROM pg_proc
        WHERE prokind = 'a' OR prolang IN (SELECT oid FROM pg_language WHERE lanpltrusted)
      UNION ALL SELECT tableoid, oid, collowner, NULL FROM pg_collation
      UNION ALL SELECT tableoid, oid, conowner, NULL FROM pg_conversion
      UNION ALL SELECT tableoid, oid, oprowner, NULL FROM pg_operator
      UNION ALL SELECT tableoid, oid, opcowner, NULL FROM pg_opclass
      UNION ALL SELECT tableoid, oid, opfowner, NULL FROM pg_opfamily
      UNION ALL SELECT tableoid, oid, stxowner, 'STATISTICS' FROM pg_statistic_ext
      UNION ALL SELECT tableoid, oid, cfgowner, NULL FROM pg_ts_config
      UNION ALL SELECT tableoid, oid, dictowner, NULL FROM pg_ts_dict
      -- Only a superuser can own a publication FOR ALL TABLES or FOR TABLES IN SCHEMA.
      UNION ALL SELECT tableoid, oid, pubowner, NULL FROM pg_publication
        WHERE NOT puballtables AND oid NOT IN (SELECT pnpubid FROM pg_publication_namespace)
      UNION ALL SELECT 'pg_largeobject'::regclass::oid, oid, lomowner, 'LARGE OBJECT' FROM pg_largeobject_metadata
      UNION ALL SELECT tableoid, oid, datdba, 'DATABASE' FROM pg_database WHERE datname = :'database'
    ), objects AS (
      SELECT catalogued.*, type, schema, identity FROM catalogued, pg_identify_object(catalog, id, 0)
      WHERE owner NOT IN (:heir, 'pg_database_owner'::regrole)
        -- OIDs below 16384 belong to system objects.
        AND (id >= 16384 OR kind IN ('SCHEMA', 'LARGE OBJECT'))
        AND coalesce(schema, '') !~ '^pg_(temp|toast)'
        -- Skips the parts of an extension or of another object. objsubid = 0 is needed, because pg_depend lists the key columns of a
        -- partitioned table as parts of that table.
        AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = id AND objsubid = 0 AND deptype IN ('e', 'i'))
    ), keepers (owner) AS (
      SELECT oid FROM pg_roles WHERE NOT rolsuper AND :'reason' <> 'asked'
        AND NOT EXISTS (SELECT FROM pg_db_role_setting JOIN pg_database db ON db.oid = setdatabase
          WHERE setrole = pg_roles.oid AND datname = :'database' AND 'cdk8s.handover=former_superuser' = ANY (setconfig))
        AND (:'reason' = 'former_superuser' OR (rolcanlogin AND oid NOT IN (SELECT owner FROM objects WHERE schema = 'public' OR kind = 'DATABASE')))
    ), exposed_by (relation, other) AS (
      -- Owning a partition of a table, its parent, or a view on it is another way to reach the table's rows.
      SELECT inhparent, inhrelid FROM pg_inherits
      UNION ALL SELECT inhrelid, inhparent FROM pg_inherits
      UNION ALL SELECT refobjid, ev_class FROM pg_depend JOIN pg_rewrite ON classid = pg_rewrite.tableoid AND objid = pg_rewrite.oid
        WHERE refclassid = 'pg_class'::regclass
    ), guarded (id, why) AS (
      SELECT oid, 'of row-level security' FROM pg_class WHERE relrowsecurity AND (relowner <> :heir OR relforcerowsecurity)
      UNION SELECT id, 'it uses a table of another role' FROM objects JOIN keepers USING (owner) WHERE kind = 'TABLE' AND :'reason' <> 'former_superuser'
      UNION SELECT other, why FROM guarded JOIN exposed_by ON relation = id
    ), staying (kind, id, why) AS (
      SELECT 'TABLE', id, why FROM guarded
      -- A function that a policy calls keeps its owner, because a new owner could replace the function and so bypass the policy.
      UNION ALL SELECT 'ROUTINE', refobjid, 'of row-level security' FROM pg_depend WHERE classid = 'pg_policy'::regclass AND refclassid = 'pg_proc'::regclass
      UNION ALL SELECT 'ROUTINE', oid, 'it runs with the rights of its owner' FROM pg_proc WHERE prosecdef AND :'reason' <> 'unowned'
    ), verdicts AS (
      SELECT objects.*, why, owner IN (SELECT owner FROM keepers) AS is_kept,
        -- GRANT statements without their TO clause: grant_all covers the object, and grant_parts the sequences or schemas
        -- that change owner with it.
        CASE WHEN kind <> 'STATISTICS' THEN format('GRANT ALL ON %s %s', kind, identity) END AS grant_all,
        CASE kind
          WHEN 'TABLE' THEN (SELECT 'GRANT ALL ON SEQUENCE ' || string_agg(objid::regclass::text, ', ') FROM pg_depend JOIN pg_sequence ON seqrelid = objid
            WHERE classid = catalog AND refclassid = catalog AND refobjid = objects.id AND deptype IN ('a', 'i'))
          WHEN 'DATABASE' THEN (SELECT 'GRANT ALL ON SCHEMA ' || string_agg(quote_ident(nspname), ', ') FROM pg_namespace WHERE nspowner = 'pg_database_owner'::regrole)
        END AS grant_parts
      FROM objects LEFT JOIN (SELECT kind, id, max(why) AS why FROM staying WHERE :'reason' <> 'asked' GROUP BY kind, id) reasons USING (kind, id)
    ), steps AS (
      SELECT verdicts.*, why IS NULL AND NOT is_kept AS moves, CASE
          WHEN why IS NULL AND NOT is_kept AND NOT rolsuper THEN quote_ident(rolname)
          WHEN why IS NULL AND is_kept AND :'reason' = 'former_superuser' THEN quote_ident(:'user')
        END AS grantee
      FROM verdicts JOIN pg_roles ON pg_roles.oid = owner
    ), outcomes AS (
      SELECT steps.*, CASE
          WHEN moves THEN format('from %s to %s', owner::regrole, :'user') || CASE WHEN grantee IS NULL THEN '' ELSE ', and the former owner keeps its privileges' END
          WHEN grantee IS NOT NULL THEN format('with %s, and %s gets all privileges', owner::regrole, :'user')
          WHEN is_kept THEN format('with %s', owner::regrole)
          ELSE format('with %s, because %s', owner::regrole, why)
        END AS outcome
      FROM steps
    )
    SELECT statements FROM (
      SELECT CASE WHEN moves THEN 1 ELSE 2 END, identity, concat_ws('; ',
        CASE WHEN moves THEN format('ALTER %s %s OWNER TO %I', coalesce(nullif(kind, 'TABLE'), type), identity, :'user') END,
        grant_all || ' TO ' || grantee,
        grant_parts || ' TO ' || grantee,
        CASE WHEN kind IS DISTINCT FROM 'LARGE OBJECT' THEN
          format('SELECT %L', format('In %s, the %s %s %s %s.', :'database', type, identity, CASE WHEN moves THEN 'moves' ELSE 'stays' END, outcome)) END)
      FROM outcomes
      UNION ALL SELECT 3, '', format('SELECT %L', format('In %s, the large objects (%s) %s %s.', :'database', count(*), CASE WHEN moves THEN 'move' ELSE 'stay' END, outcome))
      FROM outcomes WHERE kind = 'LARGE OBJECT' GROUP BY moves, outcome
      UNION ALL SELECT 4, '', format('SELECT %L', format('To use the objects that keep their owner, %s needs a GRANT, memberOf or takeOwnership: true. See docs/guides/databases-and-users.md#owners-and-rights.', :'user'))
      WHERE EXISTS (SELECT FROM outcomes WHERE NOT moves AND grantee IS NULL)
    ) plan (part, identity, statements) WHERE statements <> '' ORDER BY part, identity \gexec

    SELECT format('ALTER ROLE %I IN DATABASE %I RESET cdk8s.handover', :'user', :'database')
    FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) setting
    WHERE setrole = :heir AND datname = :'database' AND setting ~ '^cdk8s\.handover=' \gexec
  history.sh: |
    # shellcheck shell=bash disable=SC2034
    # Decides whether one member has all writes of another member. WAL positions are not enough, because a primary that starts from an older
    # disk uses the same positions again on the same timeline. So the contents of the WAL are compared too.

    PAGE=docs/software/postgres.md

    # inspect POD ARGUMENT...: runs SQL on any member as the administrator, because no other role may read the WAL files.
    inspect() {
      local host=$1.$MEMBER_DOMAIN target='' only_scram=''
      [ "$1" != "$FIRST_POD" ] || host=$PRIMARY_HOST
      if is_at_least 16; then only_scram=${POSTGRES_PASSWORD:+ require_auth=scram-sha-256}; fi
      [ "$1" = "$POD_NAME" ] || target=$(login "$host" postgres)$only_scram
      PGPASSWORD=${POSTGRES_PASSWORD:-} PGOPTIONS='-c statement_timeout=0' sql --dbname="$target dbname=postgres replication=database" "${@:2}"
    }

    # end_of_log POD: prints the member's system identifier, its timeline, and the position at which its WAL ends. Fails for a standby that has
    # not requested WAL yet and so does not know that position. Also fails if a stale DNS record leads to another member.
    end_of_log() {
      local answer known system timeline position
      answer=$(inspect "$1" --command="
        SELECT (current_setting('cdk8s.member', true) = '$1' AND (NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() IS NOT NULL)) IS TRUE" \
        --command=IDENTIFY_SYSTEM) || return
      read -r known system timeline position _ <<< "${answer//$'\n'/ }"
      [ "$known" = t ] && echo "$system $timeline $((16#${position%/*} << 32 | 16#${position#*/}))"
    }

    # log_digest POD TIMELINE POSITION: prints a hash of the WAL segment up to POSITION, or nothing if the member no longer has that segment. If
    # the segment is full, only its first page is hashed, because a standby may not have received the padding at the end.
    log_digest() {
      inspect "$1" --command="
        SELECT sha256(pg_read_binary_file(
          'pg_wal/$(printf '%08X%08X' "$2" $((($3 - 1) >> 32)))' || upper(lpad(to_hex($((($3 - 1) & 0xFFFFFFFF)) / setting::bigint), 8, '0')),
          0, coalesce(nullif($3 % setting::bigint, 0), 8192), true))
        FROM pg_settings WHERE name = 'wal_segment_size'"
    }

    # is_set_aside POD: prints t if the member is marked as having writes that its primary lacks, and f otherwise.
    is_set_aside() {
      inspect "$1" --command="SELECT (pg_stat_file('$OTHER_HISTORY', true)).size IS NOT NULL"
    }

    # compare POD OTHER_POD: prints "newer" if OTHER_POD has writes that POD lacks, and "contained" otherwise. Fails if
    # either pod does not answer.
    compare() {
      local end other_end system timeline position other_system other_timeline other_position digest other_digest marks
      # OTHER_POD is asked first. It may be replicating from POD, and could appear to be ahead if it were asked later.
      other_end=$(end_of_log "$2") && end=$(end_of_log "$1") || return
      read -r system timeline position <<< "$end"
      read -r other_system other_timeline other_position <<< "$other_end"
      if [ "$other_system" != "$system" ] || ((other_timeline > timeline || other_position > position)); then
        echo newer
      elif ((other_timeline < timeline)); then
        # An older timeline has no additional writes, because a primary begins a new timeline only after it has compared all members.
        echo contained
      else
        digest=$(log_digest "$1" "$timeline" "$other_position") && other_digest=$(log_digest "$2" "$timeline" "$other_position") || return
        if [ -n "$digest" ] && [ -n "$other_digest" ]; then
          if [ "$digest" = "$other_digest" ]; then echo contained; else echo newer; fi
        else
          # The segment is gone, so the marks of an earlier comparison decide. That is safe, because without the segment POD cannot send
          # anything that would overwrite the WAL of OTHER_POD.
          marks=$(is_set_aside "$1" && is_set_aside "$2") || return
          if [[ $marks == *t* ]]; then echo newer; else echo contained; fi
        fi
      fi
    }

    # is_empty POD
    is_empty() {
      pg_isready --quiet --timeout=3 --host="$1.$MEMBER_DOMAIN" --port="$(empty_port "$1")"
    }

    compare_with() {
      compare "$POD_NAME" "$1" 2> /dev/null || if is_empty "$1"; then echo empty; fi
    }

    set_aside() {
      inspect "$1" --command="COPY (SELECT WHERE false) TO '$OTHER_HISTORY'"
    }

    # withdraw_slot POD: drops the standby's replication slot, so that the standby cannot replicate until it has compared itself with the
    # primary and created a new slot. Meanwhile a copy of the slot retains the WAL, if max_replication_slots allows another slot.
    withdraw_slot() {
      sql --set slot="$(slot_of "$1")" > /dev/null <<'END'
    SELECT pg_copy_physical_replication_slot(slot_name, slot_name || '_absent') FROM pg_replication_slots
    WHERE slot_name = :'slot' AND wal_status IN ('reserved', 'extended')
      AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = :'slot' || '_absent')
      AND (SELECT count(*) FROM pg_replication_slots) < current_setting('max_replication_slots')::int;
    SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = :'slot';
    END
    }
  lib.sh: |
    # shellcheck shell=bash
    # Variables and functions that the scripts of Postgres share. The scripts read these environment variables:
    #   FIRST_POD          the member with the lowest ordinal, which is the primary
    #   PRIMARY_HOST       DNS name of the primary's Service
    #   MEMBER_DOMAIN      the part of a member's DNS name after the name of the pod
    #   POSTGRES_PASSWORD  the password of the administrator, if there is one
    #   TLS_DIR            folder of the certificate, if there is one
    #   POSTGRES_DB, APP_USER, APP_PASSWORD  the application's database and login, if there are any
    #   APP_OPTIONS        the options for that database and login, which rights.sh describes

    # shellcheck disable=SC2034
    RUN=/var/run/postgresql
    # The socket folder of temporary servers. It is not the default folder, so that neither clients nor the probe reach those servers.
    PRIVATE=$RUN/private
    VOLUME=$(dirname "${PGDATA:-}")
    # This file exists on a standby that has writes which its primary lacks.
    OTHER_HISTORY=$VOLUME/other-history

    # The arguments of env for a server process. In a trial restore, the server looks for a connection service that does not exist. That makes
    # every connection of libpq fail before it is opened, such as those of dblink and postgres_fdw.
    SERVER_ENVIRONMENT=(-u POSTGRES_PASSWORD -u APP_PASSWORD)
    [ -z "${IS_TRIAL:-}" ] || SERVER_ENVIRONMENT+=(PGSERVICE='a trial restore connects to no other server' PGSERVICEFILE=/dev/null PGSYSCONFDIR=/dev/null)

    # In the Debian image, /usr/bin/psql is a Perl wrapper that takes 40 ms of CPU time for each probe. The program itself is in this folder.
    [ -z "${PG_MAJOR:-}" ] || PATH=/usr/lib/postgresql/$PG_MAJOR/bin:$PATH

    fail() {
      echo "$*" >&2
      exit 1
    }

    # Logs why a script waits, whenever the reason changes.
    report() {
      [ "$1" = "${reported:-}" ] || echo "$1"
      reported=$1
    }

    # is_at_least MAJOR_VERSION: the image sets PG_MAJOR.
    is_at_least() {
      [ "${PG_MAJOR:-17}" -ge "$1" ]
    }

    is_primary() {
      [ "$POD_NAME" = "$FIRST_POD" ]
    }

    other_members() {
      grep -vxF "$POD_NAME" /scripts/members || true
    }

    # slot_of POD: prints the name of the member's replication slot.
    slot_of() {
      echo "member_${1##*-}"
    }

    # empty_port POD: prints the port at which the member listens while it has no data. Each member has a different port, because a stale DNS
    # record can lead to another member.
    empty_port() {
      echo $((25432 + ${1##*-} % 1000))
    }

    # sql ARGUMENT...: psql for scripts. It stops at the first error, and prints bare values.
    sql() {
      psql --no-psqlrc --no-password --quiet --no-align --tuples-only --field-separator=' ' --set ON_ERROR_STOP=1 "$@"
    }

    # login HOST USER: prints a connection string without the password. The keepalives make a copy fail instead of hang if
    # the other pod disappears.
    login() {
      echo "host=$1 user=$2 connect_timeout=5 keepalives_idle=15 keepalives_interval=5 keepalives_count=3${TLS_DIR:+ sslmode=verify-full sslrootcert=$TLS_DIR/ca.crt}"
    }

    # standby_login HOST: prints the connection string with which a standby follows HOST. The WAL receiver ignores connect_timeout. Without
    # tcp_user_timeout, an attempt to reach the address of a deleted pod would hang for more than two minutes.
    standby_login() {
      echo "$(login "$1" replication) tcp_user_timeout=10000"
    }

    # The members log in to each other with a hash of the administrator's password, which does not reveal that password.
    replication_password() {
      [ -z "${POSTGRES_PASSWORD:-}" ] || printf 'replication:%s' "$POSTGRES_PASSWORD" | sha256sum | cut -d ' ' -f 1
    }

    # ask HOST ARGUMENT...: runs SQL on another member.
    ask() {
      PGPASSWORD=$(replication_password) sql --dbname="$(login "$1" replication) dbname=postgres replication=database" "${@:2}"
    }

    # check_password USER PASSWORD
    check_password() {
      [ -n "$2" ] || fail "The password of $1 is empty, so nobody could log in with it."
      if [[ $2 =~ ^(md5[0-9a-f]{32}$|SCRAM-SHA-256\$) ]]; then
        fail "The password of $1 looks like a hash. Postgres would store it as one, so nobody could log in with it."
      fi
    }

    # Runs the SQL on standard input without waiting for a standby, and keeps its passwords out of logs and statistics.
    private_sql() {
      local options='-c synchronous_commit=local -c default_transaction_read_only=off -c password_encryption=scram-sha-256'
      options+=' -c log_statement=none -c log_min_error_statement=panic -c log_min_duration_statement=-1 -c log_min_duration_sample=-1'
      options+=' -c log_transaction_sample_rate=0 -c pg_stat_statements.track_utility=off'
      PGOPTIONS=$options sql --set VERBOSITY=terse "$@"
    }

    set_accounts() {
      /scripts/accounts.sh
    }

    # keep_slot POD COMMAND...: creates the replication slot of POD, or replaces a slot that has lost its WAL. COMMAND runs the SQL on the
    # server that needs the slot.
    keep_slot() {
      "${@:2}" --set slot="$(slot_of "$1")" > /dev/null <<'END'
    SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = :'slot' AND wal_status = 'lost';
    SELECT pg_create_physical_replication_slot(:'slot', true) WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = :'slot');
    END
    }

    # Prints primary, following, paused or detached. The WAL receiver must be two seconds old, because it briefly reports "streaming" even if
    # the primary then refuses it.
    own_state() {
      sql --command="
        SELECT CASE
          WHEN NOT pg_is_in_recovery() THEN 'primary'
          WHEN pg_is_wal_replay_paused() THEN 'paused'
          WHEN EXISTS (SELECT FROM pg_stat_wal_receiver JOIN pg_stat_activity USING (pid)
            WHERE status = 'streaming' AND backend_start < now() - interval '2 s') THEN 'following'
          ELSE 'detached'
        END"
    }

    primary_answers() {
      pg_isready --quiet --timeout=2 --host="$PRIMARY_HOST" --username=replication --dbname=postgres
    }

    check_server() {
      kill -0 "$server" 2> /dev/null || fail "Postgres has stopped, for the reason above. The next start tries again from the beginning."
    }

    # start_private_server FOLDER SETTING...
    start_private_server() {
      env "${SERVER_ENVIRONMENT[@]}" postgres -D "$@" --listen_addresses= "--unix_socket_directories=$PRIVATE" --synchronous_standby_names= &
      server=$!
      until pg_isready --quiet --host="$PRIVATE"; do
        check_server
        sleep 0.5
      done
    }

    stop_server() {
      kill -INT "$server"
      wait "$server"
    }

    # standby_limits FOLDER SETTING...: prints options that raise the limits below to the primary's values, until the standby's next start. A
    # standby exits if one of these limits is lower than on the primary, which a rolling update restarts last.
    standby_limits() {
      local control name needed
      control=$(LC_ALL=C pg_controldata "$1")
      for name in max_connections max_worker_processes max_wal_senders max_prepared_transactions max_locks_per_transaction; do
        needed=$(sed -n "s/^${name/transaction/xact} setting: *//p" <<< "$control")
        [ "$(postgres -C "$name" -D "$@")" -ge "$needed" ] || echo "--$name=$needed"
      done
    }
  load.sh: |
    #!/bin/bash
    # load.sh SETTING...: loads the backup of a rollback into $LOAD_INTO as if that folder were an empty volume. See roll-back.sh.
    set -euo pipefail
    . /scripts/lib.sh

    LOADED=$LOAD_INTO/data
    # ALTER SYSTEM writes this file, which is not part of a backup.
    ALTERED=postgresql.auto.conf

    # keep_altered_settings SETTING...: the current data may be of an older major version, whose settings this version does not know.
    keep_altered_settings() {
      grep -qsv '^#' "$PGDATA/$ALTERED" || return 0
      cp "$PGDATA/$ALTERED" "$LOADED/$ALTERED"
      if postgres -C port -D "$LOADED" "$@" > /dev/null; then
        echo "The settings of ALTER SYSTEM stay as they were before the rollback."
      else
        : > "$LOADED/$ALTERED"
        echo "The settings of ALTER SYSTEM are not kept, for the reason above. They are in the file $ALTERED of the previous data."
      fi
      sync "$LOADED/$ALTERED"
    }

    mv "$LOAD_INTO/backup" "$LOAD_INTO/restore.sql.gz"
    PGDATA=$LOADED /scripts/fill.sh "$@"
    keep_altered_settings "$@"
  loaded.sql: |
    -- Runs after a dump is loaded, and logs what needs the user's attention. :app_user and :app_database are empty if the
    -- `database` prop is not set.
    SELECT format('The dump has no database %s, so the application gets an empty one. It has: %s.', :'app_database', string_agg(datname, ', '))
    FROM pg_database WHERE NOT datistemplate HAVING :'app_database' <> '' AND NOT bool_or(datname = :'app_database');

    -- The dump may contain these roles without LOGIN, and accounts.sql does not change the attributes of existing roles.
    SELECT format('ALTER ROLE %I LOGIN; SELECT %L', rolname, format('The role %s can now log in.', rolname))
    FROM pg_roles WHERE rolname IN (:'app_user', 'replication', 'postgres_exporter') AND NOT rolcanlogin \gexec
    SELECT format('GRANT CONNECT ON DATABASE %I TO %I; SELECT %L', datname, rolname, format('The role %s can now connect to %s.', rolname, datname))
    FROM pg_database db, pg_roles own WHERE datname = :'app_database' AND rolname = :'app_user' AND NOT has_database_privilege(own.oid, db.oid, 'CONNECT') \gexec
    SELECT 'ALTER ROLE replication REPLICATION; SELECT ''The role replication now belongs to the standbys of this server.'''
    FROM pg_roles WHERE rolname = 'replication' AND NOT rolreplication \gexec

    SELECT format('These roles have no password that this server accepts, until you declare or set one: %s.', string_agg(rolname, ', ' ORDER BY rolname))
    FROM pg_authid WHERE rolcanlogin AND rolname NOT IN (:'app_user', 'postgres', 'replication', 'postgres_exporter')
      AND coalesce(rolpassword, '') NOT LIKE 'SCRAM-%' HAVING count(*) > 0;

    -- Users often make the old database read-only before a migration, and the dump carries that setting over.
    SELECT format('The database %s is read-only, as its source was. To allow writes, run this in the database postgres: ALTER DATABASE %I RESET default_transaction_read_only', datname, datname)
    FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase, unnest(setconfig) setting
    WHERE setrole = 0 AND setting ~* '^default_transaction_read_only=(on|t|y|1)';
  members: |
    ledger-0
    ledger-1
  newer-copies.sh: |
    # shellcheck shell=bash
    # Keeps a primary whose disk is an older copy from accepting writes. Postgres and MySQL share this file, and each defines:
    #   VOLUME            the folder of the PVC
    #   PAGE              the page of the manual that tells the user what to do
    #   compare_with POD  prints "newer" if POD has writes that this member lacks, "contained" if POD has no such writes,
    #                     "empty" if POD has no data, or anything else if the state of POD is unknown
    #   set_aside POD     makes that member fail its readiness probe until it follows a primary again
    #   check_server      exits if the server of this member has stopped

    # How many seconds a starting primary waits for members that do not answer. The wait is shorter once one member has confirmed that the
    # primary has all its writes.
    WAIT_WITH_ANSWER=15
    WAIT_WITHOUT_ANSWER=60

    # The members that this primary has not been compared with since its start.
    unseen=()

    # note_of POD: prints the path of the file that records that POD has newer data. The file is on the volume, so that the primary keeps
    # waiting even if it restarts or POD goes down.
    note_of() {
      echo "$VOLUME/newer-$1"
    }

    # Sets $newer to the members with newer data, $unseen to the members that did not answer, and $patience to the seconds
    # to wait for an answer.
    compare_with_all() {
      local member
      newer=() unseen=() patience=$WAIT_WITHOUT_ANSWER
      for member in $(other_members); do
        case $(compare_with "$member") in
          newer) touch "$(note_of "$member")" ;;
          contained)
            rm -f "$(note_of "$member")"
            patience=$WAIT_WITH_ANSWER
            ;;
          empty) rm -f "$(note_of "$member")" ;;
          *) unseen+=("$member") ;;
        esac
        [ ! -e "$(note_of "$member")" ] || newer+=("$member")
      done
    }

    # Returns when the primary may take writes. $unseen then lists the members that have not answered.
    wait_until_newest() {
      local started=$SECONDS newer patience
      while :; do
        check_server
        compare_with_all
        if [ ${#newer[@]} -gt 0 ]; then
          report "This primary takes no writes, because it lacks writes that these members have: ${newer[*]}. Its disk may be an older copy.
    If this primary has taken writes while those members were away or scaled down, it has writes that they lack too. Save them before you delete its PVC.
    To continue from the newest copy, delete the PVC and the pod of $POD_NAME.
    To roll all members back to this disk and lose those writes, delete the PVCs and the pods of: ${newer[*]}.
    The commands are in $PAGE#an-older-disk."
          sleep 2
        elif [ ${#unseen[@]} -eq 0 ]; then
          return
        elif [ $((SECONDS - started)) -ge "$patience" ]; then
          echo "This primary starts without an answer from ${unseen[*]}. They are away, are still recovering, or refuse its password. It compares their data with its own when they answer."
          return
        else
          report "This primary waits up to $patience seconds to compare its data with that of ${unseen[*]}."
        fi
        sleep 1
      done
    }

    # watch_unseen COMMAND...: runs beside the primary until all members in $unseen have answered. If one of them has newer data,
    # COMMAND is run to stop the server.
    watch_unseen() {
      local member remaining
      while [ ${#unseen[@]} -gt 0 ]; do
        sleep 3
        remaining=()
        for member in "${unseen[@]}"; do
          grep -qxF "$member" /scripts/members || continue
          case $(compare_with "$member") in
            contained | empty) continue ;;
            newer)
              echo "$member has returned with writes that this primary lacks. The primary restarts, and then takes no writes."
              if touch "$(note_of "$member")" && set_aside "$member" && "$@"; then return; fi
              ;;
          esac
          remaining+=("$member")
        done
        unseen=("${remaining[@]}")
      done
    }
  origin.sh: |
    #!/bin/bash
    # Writes the origin of the data, a random ID, to /notes/origin for the name of the backup (see bucket-files.sh). The origin is stored as a
    # comment on a role, because dumps include such comments.
    set -euo pipefail
    . /scripts/lib.sh

    PGPASSWORD=${POSTGRES_PASSWORD:-} private_sql --dbname="$(login "$PRIMARY_HOST" postgres) dbname=postgres" > /notes/origin <<'END'
    \set origin 'substring(shobj_description(''replication''::regrole, ''pg_authid'') FROM ''^Origin of backups: ([0-9a-f]{8})$'')'
    SELECT format('COMMENT ON ROLE replication IS %L', 'Origin of backups: ' || left(gen_random_uuid()::text, 8)) WHERE :origin IS NULL \gexec
    SELECT :origin;
    END
  ready.sh: |
    #!/bin/bash
    # These members are ready: the primary, a standby that follows the primary, and a standby whose primary is unreachable.
    set -euo pipefail
    . /scripts/lib.sh

    state=$(own_state)
    if is_primary; then
      [ "$state" = primary ] || fail "This member should be the primary, but has the data of a standby. If other members have data too, delete the PVC and the pod of this member."
      exit
    fi

    case $state in
      primary) fail "This standby was promoted, and no longer follows the primary. Save what was written to it, then delete its PVC and its pod." ;;
      paused) fail "This standby has paused its replay. Delete its pod." ;;
      following) rm -f "$OTHER_HISTORY" ;;
      detached)
        [ ! -e "$OTHER_HISTORY" ] || fail "This standby has writes that the primary lacks. See docs/software/postgres.md#an-older-disk."
        if primary_answers; then fail "The primary runs, and this standby does not follow it. Its log says why."; fi
        ;;
    esac
  recovery-hook.sh: |
    # shellcheck shell=sh
    # recovery STEP...: runs a step of recovery.sh for the data folder $DATA. A pod that does not read the bucket has only one step to take:
    # before it loads the copy of a running server, it makes sure that the copy is current.
    # The steps run in the background, because a shell handles no signal while it waits for a command.
    recovery() {
      if [ -n "${RECOVERY:-}" ] && [ -e /scripts/recovery.sh ]; then
        DATA=$DATA /scripts/recovery.sh "$@" &
      elif [ "$1" = may_create ] && [ -e /scripts/copy.sh ]; then
        /scripts/restore-once.sh fetch_after_failure "$2" &
      else
        return 0
      fi
      wait $!
    }
  recovery.sh: |
    #!/bin/sh
    # The steps with which a start script gets data from the bucket. They run in the server's container, which holds the lock of the volume
    # and has no keys for the bucket. So they leave requests for fetch-backup.sh, which runs in another container of the pod.
    #   DATA                     the folder of the server's data, at the top of its volume
    #   RECOVERY                 the folder that the two containers share. It lasts as long as the pod
    #   ROLLBACK, ROLLBACK_FILE  a hash of rollBackTo, and the file that it names
    # shellcheck disable=SC2153,SC2154 # exchange.sh sets these variables.
    set -eu
    VOLUME=$(dirname "$DATA")
    . /scripts/exchange.sh
    . /scripts/roll-back.sh

    # Contains the answer that came with the file that the server is loading. The answer is kept on the volume, so that a restore is still
    # reported after a crash.
    FETCHED=$VOLUME/restore.fetched

    has_data() {
      [ -n "$(ls -A "$DATA" 2> /dev/null)" ]
    }

    # note NAME [TEXT]: fetch-backup.sh creates a file of this name in the bucket.
    note() {
      mkdir -p "$NOTES"
      printf %s "${2:-}" > "$NOTES/$1"
      sync "$NOTES/$1" "$NOTES" "$VOLUME"
    }

    now() {
      date -u +%Y%m%dT%H%M%SZ
    }

    # Deletes a backup that did not load, because the bucket still has that backup. A file from restoreFrom is kept, because its source may be
    # gone.
    forget_unfinished_load() {
      rm -f "$VOLUME"/restore.download-*
      [ -e "$FETCHED" ] || return 0
      read -r verdict _ < "$FETCHED"
      [ "$verdict" != backup ] || rm -f "$VOLUME/restore.sql.gz" "$VOLUME/restore.sql" "$VOLUME/restore.rdb" "$FETCHED"
    }

    # If $LOADING exists although the volume has no data, a load has failed in an earlier container of this pod.
    count_failed_load() {
      [ -e "$LOADING" ] || return 0
      echo "$(cat "$LOADING") $(date +%s)" >> "$FAILURES"
      rm "$LOADING"
    }

    # begin LOADER...: runs before the start script looks at the data. roll-back.sh describes the loader.
    begin() {
      rm -f "$REQUEST" "$ANSWER" "$HAS_DATA" "$RECOVERY/reported"
      finish_swap
      if has_data; then
        # A container can end between a load and confirm. The note about that load must be older than the note of a rollback.
        report_load
        roll_back "$@"
      else
        forget_unfinished_load
        count_failed_load
        skip_rollback
      fi
      list_set_aside
    }

    # Logs why the server waits, whenever the reason changes. The last reason is kept in a file, because each call of may_create is a new
    # process.
    report_answer() {
      text=$(text_of "$1")
      [ "$text" != "$(cat "$RECOVERY/reported" 2> /dev/null)" ] || return 0
      echo "$text" | tee "$RECOVERY/reported"
    }

    # may_create FILE: called by a primary that has found no member with data. Fails while the server has to wait. After a success, FILE is the
    # backup to load. If FILE does not exist, the server starts empty.
    may_create() {
      answer=$(cat "$ANSWER" 2> /dev/null) || {
        [ -e "$REQUEST" ] || put "$REQUEST" first-data
        exit 1
      }
      report_answer "$answer"
      read_verdict "$answer"
      [ "$verdict" != wait ] || exit 1
      rm -f "$REQUEST" "$ANSWER"
      [ "$verdict" != empty ] || return 0
      # The file is missing if it was downloaded for an earlier container and has since been deleted. The next call then asks again.
      [ -s "$VOLUME/$download" ] || exit 1
      put "$FETCHED" "$answer"
      sync "$FETCHED" "$VOLUME"
      mv "$VOLUME/$download" "$1"
      echo "$name" > "$LOADING"
    }

    # Reports a completed load to the log, the bucket and the alerts.
    report_load() {
      [ -e "$FETCHED" ] || return 0
      read_verdict "$(cat "$FETCHED")"
      if [ "$verdict" = source ]; then
        [ -z "$choice" ] || note "$choice-$(now)"
        note "$name.used"
      elif [ -n "$choice" ]; then
        note "$name.loaded-$(now)"
        note "$choice.used"
      else
        note "$name.restored-$(now)"
      fi
      if [ "$verdict" = backup ]; then echo "Restored $(describe "$name"). Later writes are lost."; fi
      put "$EVENT" "$RESTORED"
      rm "$FETCHED"
    }

    # Called by a primary that has its data and is about to accept clients.
    confirm() {
      report_load
      rm -f "$REQUEST" "$ANSWER" "$LOADING" "$FAILURES"
      touch "$HAS_DATA"
    }

    "$@"
  renewal.sh: |
    # shellcheck shell=sh
    # Functions for servers that do not notice a renewed certificate by themselves.

    # on_renewal COMMAND...: starts a background process that runs the command whenever the certificate changes, and retries a command that
    # fails. Call this function before the server reads the certificate, so that no change is missed.
    on_renewal() {
      [ -e /etc/tls/tls.crt ] || return 0
      watch_certificate "$(cat /etc/tls/tls.crt)" "$@" &
    }

    watch_certificate() {
      loaded_certificate=$1
      shift
      while sleep 10; do
        current_certificate=$(cat /etc/tls/tls.crt) || continue
        [ "$current_certificate" != "$loaded_certificate" ] || continue
        echo "Loading the renewed certificate."
        if "$@"; then loaded_certificate=$current_certificate; fi
      done
    }

    # Prints the key and the certificate as one PEM text, which is the form that Java reads as a keystore.
    key_and_certificate() {
      cat /etc/tls/tls.key && echo && cat /etc/tls/tls.crt
    }
  restore.sh: |
    #!/bin/bash
    # restore.sh FILE: loads a dump into the new server at $PGHOST, which has no clients. The dump comes from pg_dumpall or pg_dump, is plain
    # SQL or an archive, and may be compressed with gzip. Rows are never rewritten. Only adapt() and tolerate() rewrite statements.
    set -euo pipefail
    . /scripts/lib.sh
    . /scripts/dumps.sh
    . /scripts/rights.sh
    export LC_ALL=C

    file=$1
    # This file holds the lines of the dump that show what kind of dump it is and which roles it needs. It also has the definitions of
    # the views, with the word "view" before each line.
    OUTLINE=$PGHOST/outline
    # For an archive, this file holds the SQL for the owner, settings and privileges of the database. For other dumps it is empty.
    PROPERTIES=$PGHOST/properties
    # Matches an identifier, such as the name of a role, as pg_dump writes it.
    NAME='("([^"]|"")+"|[a-z_][a-z0-9_]*)'
    # Matches text that ends with a semicolon outside of quotes.
    UP_TO_SEMICOLON="([^'\"]|'[^']*'|\"[^\"]*\")*;\$"
    # Matches a CREATE DATABASE statement, even one that without_creation() has turned into a comment.
    CREATION="^(-- )?CREATE DATABASE $NAME WITH "
    # TRY and END_TRY enclose a DO block that can catch the error of a statement. The dollar quotes are random, so that no
    # name in a dump contains them.
    quotes=\$q$(od -An -N8 -tx1 /dev/urandom | tr -d ' \n')\$
    TRY="DO $quotes BEGIN"
    END_TRY="END $quotes;"

    unpacked() {
      if [ "$(head -c 2 "$file" | od -An -tx1)" = ' 1f 8b' ]; then gzip -dc "$file"; else cat "$file"; fi
    }

    is_archive() {
      [[ $(head -c 7 <(unpacked 2> /dev/null) | tr -d '\0') =~ ^(PGDMP|toc\.dat) ]]
    }

    # A dump gets CRLF line ends when it passes through a terminal, as with kubectl exec -t. Removing them does not change rows, because pg_dump
    # escapes carriage returns in data.
    has_windows_line_ends() {
      [ "$(head -c 3 <(unpacked 2> /dev/null))" = $'--\r' ]
    }

    statements() {
      if is_archive; then
        # cat reads whatever pg_restore leaves unread, because gzip detects a damaged file only at its end.
        unpacked | { pg_restore --file=- --no-tablespaces && cat > /dev/null; }
      elif has_windows_line_ends; then
        unpacked | sed 's/\r$//'
      else
        unpacked
      fi
    }

    write_outline() {
      if is_archive; then unpacked | archive_properties | without_creation > "$PROPERTIES"; else : > "$PROPERTIES"; fi
      statements | sed -nE -e '1s/.*/first line\n&/p' -e '/^COPY .* FROM stdin;$/,/^\\\.$/d' -e 's/^(CREATE POLICY .*) (USING|WITH CHECK) \(.*/\1/' \
        -e '/^(-- PostgreSQL database |\\connect |CREATE (ROLE|USER|POLICY|SCHEMA) |ALTER .* OWNER TO |ALTER DEFAULT |GRANT |REVOKE |SET SESSION AUTH)/p' \
        -e "/^(-- $LEFT_OUT|(-- )?CREATE DATABASE |SET client_encoding |REFRESH MATERIALIZED VIEW |CREATE INDEX .* USING ivfflat )/p" \
        -e '/^CREATE VIEW /,/;$/s/^/view /p' > "$OUTLINE"
    }

    has() {
      grep -qaE "$1" "$OUTLINE"
    }

    # psql reports no error for a dump that is cut off between two statements or rows, so the dump's closing comment is checked.
    check_ending() {
      local marks
      [ -s "$OUTLINE" ] || fail "The dump is empty."
      marks=$(grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$' "$OUTLINE") || return 0
      [ "${marks##*$'\n'}" = "${marks%%$'\n'*} complete" ] || fail "The dump is cut off: it does not end with the line \"${marks%%$'\n'*} complete\"."
    }

    # A dump of one database names roles without creating them.
    create_named_roles() {
      local roles
      roles=$(sed -nE -e "s/^SET SESSION AUTHORIZATION '([a-z_][a-z0-9_]*)';\$/ TO \1/p" -e 's/^CREATE USER MAPPING FOR / TO /p' \
        -e "s/^ALTER ROLE $NAME IN DATABASE .*/ TO \1/p" -e '/^ALTER DATABASE .* SET /d' -e '/^(ALTER|GRANT|REVOKE|CREATE POLICY) /p' "$OUTLINE" "$PROPERTIES" |
        grep -aoE " (TO|FROM|FOR ROLE) $NAME(, $NAME)*" | grep -aoE "$NAME" | sort -u) || return 0
      private_sql --set roles="$roles" <<'END'
    SELECT DISTINCT format('CREATE ROLE %I', name) FROM string_to_table(:'roles', E'\n') written, unnest(parse_ident(written)) name
    WHERE name !~ '^(pg_|public$|none$)' AND to_regrole(written) IS NULL \gexec
    END
    }

    # create_database NAME CLAUSES: NAME is an SQL identifier. CLAUSES are the encoding and locale of the source database,
    # if the dump contains them.
    create_database() {
      local usual=''
      # A SQL_ASCII database keeps that encoding. Its text has no known encoding, and Postgres would load the text into a UTF8
      # database without validating it.
      if [[ $2 == *"'SQL_ASCII'"* ]]; then usual="TEMPLATE template0 ENCODING 'SQL_ASCII' LOCALE_PROVIDER libc LOCALE 'C'"; fi
      if [[ $2 == WITH* ]]; then
        as_administrator template1 --command="CREATE DATABASE $1 $2" && return
        echo "The database $1 gets the default locale of this server, for the reason above. Text may sort differently."
      fi
      as_administrator template1 --command="CREATE DATABASE $1 ${usual:-$(locale_clause "${APP_OPTIONS:-}")}"
    }

    # recreate_postgres CLAUSES: drops and creates the database postgres, because the encoding and locale of a database cannot be altered. The
    # database is still empty at this point.
    recreate_postgres() {
      local current
      current=$(pg_dump --dbname=postgres --create --schema-only | sed -n 's/^CREATE DATABASE postgres //p')
      [ "${1%;};" != "$current" ] || return 0
      # A background worker, such as that of pg_cron, may be connected.
      as_administrator template1 --command='DROP DATABASE postgres WITH (FORCE)'
      APP_OPTIONS='' create_database postgres "$1"
    }

    # prepare_for_archive NAME CLAUSES: creates the database for an archive, and sets $PGDATABASE. The statements in $PROPERTIES use the
    # database's old name, so the database is renamed only after they have run.
    prepare_for_archive() {
      local name=$1 clauses=$2 declared
      declared=$(locale_clause "${APP_OPTIONS:-}")
      if [ -n "$declared" ] && [[ $clauses != *"'SQL_ASCII'"* ]]; then
        echo "The database gets the locale that the program declares, instead of that of the dump."
        clauses="WITH $declared"
      fi
      if [[ $name =~ ^\"?postgres\"?$ ]]; then recreate_postgres "$clauses"; else create_database "$name" "$clauses"; fi
      PGDATABASE=template1 private_sql --file="$PROPERTIES" > /dev/null
      PGDATABASE=$(as_administrator template1 --set name="$name" --file=- <<< "SELECT (parse_ident(:'name'))[1]")
      [ "${POSTGRES_DB:-$PGDATABASE}" != "$PGDATABASE" ] || return 0
      as_administrator template1 --set old="$PGDATABASE" --set new="$POSTGRES_DB" --file=- <<'END'
    ALTER DATABASE :"old" RENAME TO :"new";
    SELECT 'CREATE DATABASE postgres' WHERE :'old' = 'postgres' \gexec
    END
      PGDATABASE=$POSTGRES_DB
    }

    # Succeeds if the dump omits privileges that the application had. A plain SQL dump does not name the owner of its database. An archive from
    # before Postgres 15 does not record that every role could create tables in the schema public.
    lacks_rights_on_database() {
      [ -s "$PROPERTIES" ] || return 0
      grep -qaE '^-- Dumped by pg_dump version (9|1[0-4])\.' "$PROPERTIES" && has " OWNER TO \"?$APP_USER\"?;\$"
    }

    # A dump of one database is loaded into the application's database. If none is declared, an archive keeps its database name, and plain SQL
    # is loaded into the database postgres.
    prepare_database() {
      local encoding creation
      export PGDATABASE=${POSTGRES_DB:-postgres}
      encoding=$(grep -am 1 '^SET client_encoding ' "$OUTLINE") || true
      if creation=$(grep -aEm 1 "$CREATION" "$PROPERTIES") && [[ $creation =~ $CREATION(.*)\;$ ]]; then
        prepare_for_archive "${BASH_REMATCH[2]}" "WITH ${BASH_REMATCH[4]}"
      else
        echo "This dump does not have the owner, the locale or the settings of its database. A dump made with pg_dump --format=custom has them."
        if [ -n "${POSTGRES_DB:-}" ]; then
          create_database "\"$POSTGRES_DB\"" "$encoding"
        elif [[ $encoding == *"'SQL_ASCII'"* ]]; then
          recreate_postgres "$encoding"
        fi
      fi
      # If the dump does not mention the application's user, fit_roles gives that user the database and its objects later.
      if [ -n "${POSTGRES_DB:-}" ] && lacks_rights_on_database; then
        as_administrator postgres --set name="$POSTGRES_DB" --set owner="$APP_USER" --file=- <<'END'
    SELECT format('ALTER DATABASE %I OWNER TO %I; SELECT %L', datname, rolname, format('In %s, the database %I moves from postgres to %s.', datname, datname, rolname))
    FROM pg_database, pg_roles WHERE datname = :'name' AND datdba = 'postgres'::regrole AND rolname = :'owner' \gexec
    END
      fi
      if has '^CREATE SCHEMA "?public"?;$'; then private_sql --command='DROP SCHEMA public'; fi
    }

    # A dump of several databases creates them itself, except for postgres.
    prepare_server() {
      local creation
      creation=$(grep -aEm 1 '^(-- )?CREATE DATABASE postgres WITH ' "$OUTLINE") || return 0
      recreate_postgres "WITH ${creation#* WITH }"
    }

    # adapt STATEMENT: prints a statement from the beginning of a dump, but omits or wraps a statement that would fail on a new server:
    # - A new server has nothing to drop.
    # - The database postgres and the role postgres already exist, and the role must stay a superuser.
    # - transaction_timeout does not exist before Postgres 17.
    # - GRANTED BY is kept where possible, because since Postgres 16 each grantor's grant has its own options. The clause is dropped if Postgres
    #   refuses the grantor, which happens if that role could grant only as the bootstrap superuser of the source.
    adapt() {
      case $1 in
        'CREATE ROLE postgres;' | 'CREATE ROLE "postgres";' | 'ALTER ROLE postgres WITH '* | 'ALTER ROLE "postgres" WITH '*) ;;
        'CREATE DATABASE postgres '*) ;;
        'ALTER ROLE '*) printf '%s\n' "$1" ;;
        'DROP '* | 'ALTER '*' DROP '* | 'CREATE OR REPLACE VIEW '* | 'SELECT pg_catalog.lo_unlink('* | 'SET transaction_timeout = 0;') ;;
        'GRANT '*' GRANTED BY '*) printf '%s\n' "$TRY $1 EXCEPTION WHEN insufficient_privilege OR undefined_object THEN ${1% GRANTED BY *}; $END_TRY" ;;
        'SECURITY LABEL FOR '*' ON ROLE '*)
          printf '%s\n' "$TRY $1 EXCEPTION WHEN invalid_parameter_value THEN RAISE WARNING 'A label of a role is left out: %', SQLERRM; $END_TRY"
          ;;
        *) printf '%s\n' "$1" ;;
      esac
    }

    # Copies a dump from standard input to standard output, and applies adapt() to the statements before the first object or database.
    adapt_beginning() {
      local line statement
      local of_beginning='^(SET|SELECT pg_catalog\.[a-z_]+\(.*|DROP|ALTER|GRANT|REVOKE|CREATE ROLE|CREATE DATABASE postgres|COMMENT ON|SECURITY LABEL|CREATE OR REPLACE VIEW) '
      while IFS= read -r line; do
        if [[ "$line " =~ $of_beginning ]]; then
          statement=$line
          while ! [[ $statement =~ ^$UP_TO_SEMICOLON ]] && IFS= read -r line; do statement+=$'\n'$line; done
          adapt "$statement"
        else
          printf '%s\n' "$line"
          [[ $line != '-- Name: postgres; Type: DATABASE; '* ]] || continue
          [[ $line =~ ^(--|\\(un)?restrict |$) && ! $line =~ ^--\ (Data\ for\ )?Name:\  ]] || exec cat
        fi
      done
      printf %s "$line"
    }

    # quoted TEXT: prints the text as an SQL string literal, for use between $TRY and $END_TRY.
    quoted() {
      printf '%s' "\$n${quotes#?}$1\$n${quotes#?}"
    }

    # CREATE OR REPLACE VIEW can make a view select from itself. Every query on that view fails, and so does the statement that pg_dump writes.
    has_recursive_view() {
      awk '/^view CREATE VIEW / { name = $4; next }
        /^view / { gsub(/[(),;]/, " "); for (i = 2; i <= NF; i++) if ($i == name) found = 1 }
        END { exit !found }' "$OUTLINE"
    }

    # The next four functions print the replacement of a sed command in tolerate(), where & is the statement.

    # An object that only a superuser can own stays with postgres if its owner is no longer a superuser. \1 is the kind of the object, \2 is its
    # name, and \4 is the owner.
    owner_or_postgres() {
      printf '%s ' "$TRY & EXCEPTION WHEN insufficient_privilege THEN" \
        "RAISE WARNING 'In %, the % % moves from % to postgres, because its owner must be a superuser.'," \
        "current_database(), lower('\1'), $(quoted '\2'), $(quoted '\4'); $END_TRY"
    }

    # A dump has only the query of a materialized view \1, which may fail on today's rows, lack a privilege, or need another server. OTHERS does
    # not include the two other conditions.
    refreshed_or_empty() {
      echo "$TRY SET LOCAL row_security = on; & EXCEPTION WHEN OTHERS OR query_canceled OR assert_failure THEN" \
        "RAISE WARNING 'In %, the materialized view % is empty until you refresh it: %', current_database(), $(quoted '\1'), SQLERRM; $END_TRY"
    }

    # A view without columns takes the place of the view \1, so that the statements for its owner and its privileges work.
    created_or_blank() {
      printf '%s ' "$TRY & EXCEPTION WHEN undefined_table OR undefined_column THEN CREATE VIEW \\1 AS SELECT WHERE false;" \
        "RAISE WARNING 'In %, the view % is empty and has no columns, because it selects from itself or from such a view: %'," \
        "current_database(), $(quoted '\1'), SQLERRM; $END_TRY"
    }

    # pgvector refuses to build the ivfflat index \1 with too little maintenance_work_mem. The source may have built it with a higher value in one
    # session, or when the table was smaller. The value rises in small steps, because the build then uses all of it for sorting.
    built_with_enough_memory() {
      local kilobytes="(SELECT setting::int FROM pg_settings WHERE name = 'maintenance_work_mem')" terabyte=$((1024 ** 3))
      echo "$TRY LOOP BEGIN & EXIT; EXCEPTION WHEN program_limit_exceeded THEN" \
        "IF $kilobytes > $terabyte THEN RAISE; END IF;" \
        "RAISE WARNING 'In %, the index % needs more memory (%), so the load tries again with more. If the container runs out of memory, raise its limit.'," \
        "current_database(), $(quoted '\1'), SQLERRM;" \
        "PERFORM set_config('maintenance_work_mem', ($kilobytes * 1.25)::int::text, true); END; END LOOP; $END_TRY"
    }

    # Handles the errors of statements that can fail for a healthy source, and that contain no data. A statement is recognized only below the
    # heading that pg_dump writes for it.
    tolerate() {
      local for_superusers='(EVENT TRIGGER|FOREIGN DATA WRAPPER|SUBSCRIPTION)' heading='^-- Name: .*; Type:'
      local for_views=()
      if has_recursive_view; then
        for_views=(-e "/$heading VIEW; /,/^CREATE /{/^CREATE VIEW /{" -e :next_line -e "/^$UP_TO_SEMICOLON/!{N;b next_line" -e '}'
          -e "s/^CREATE VIEW ($NAME\.$NAME) .*/$(created_or_blank)/" -e '}}')
      elif ! has "^(ALTER $for_superusers |REFRESH |CREATE INDEX )"; then
        exec cat
      fi
      sed -E -e '/^COPY .* FROM stdin;$/,/^\\\.$/b' "${for_views[@]}" \
        -e "/$heading $for_superusers; /,/ OWNER TO /s/^ALTER $for_superusers $NAME OWNER TO $NAME;\$/$(owner_or_postgres)/" \
        -e "/$heading MATERIALIZED VIEW DATA; /,/^REFRESH /s/^REFRESH MATERIALIZED VIEW ($NAME\.$NAME);\$/$(refreshed_or_empty)/" \
        -e "/$heading INDEX; /,/^CREATE /s/^CREATE INDEX $NAME ON $NAME\.$NAME USING ivfflat $UP_TO_SEMICOLON/$(built_with_enough_memory)/"
    }

    # is_true QUERY: the query may use :'user'.
    is_true() {
      [ "$(as_administrator postgres --set user="${APP_USER:-}" --file=- <<< "$1")" = t ]
    }

    # The role postgres must own the databases postgres and template1. The scripts work in the former as a superuser, and new databases are
    # copies of the latter.
    take_system_databases() {
      as_administrator postgres --file=- <<'END'
    SELECT format('ALTER DATABASE %1$I OWNER TO postgres; GRANT ALL ON DATABASE %1$I TO %2$s; SELECT %3$L', datname, datdba::regrole,
        format('In %1$s, the database %1$s moves from %2$s to postgres, and the former owner keeps its privileges.', datname, datdba::regrole)),
      (SELECT format('GRANT ALL ON SCHEMA %I TO %s', nspname, datdba::regrole) FROM pg_namespace
        WHERE datname = 'postgres' AND nspname = 'public' AND nspowner = 'pg_database_owner'::regrole)
    FROM pg_database WHERE datname IN ('postgres', 'template1') AND datdba <> 'postgres'::regrole \gexec
    END
    }

    # A backup made by the Postgres class is recognized by two roles that accounts.sql creates on every server.
    is_own_backup() {
      is_true "SELECT count(DISTINCT member) = 2 FROM pg_auth_members
        WHERE roleid = 'pg_monitor'::regrole AND member IN (to_regrole('replication'), to_regrole('postgres_exporter'))"
    }

    # Demotes the superusers in a dump from another server, where applications often log in as a superuser, and sets up the application's user.
    # A backup made by the Postgres class needs no change if it already contains that user.
    fit_roles() {
      local options=${APP_OPTIONS:-} declared_superuser='' reason=''
      if ! is_own_backup; then
        [[ " $options " != *' superuser=true '* ]] || declared_superuser=$APP_USER
        demote_all_but "$declared_superuser"
        take_system_databases
        reason=new
      fi
      [ -n "${APP_USER:-}" ] || return 0
      is_true "SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user')" || reason=new
      has '^(ALTER .* OWNER TO |SET SESSION AUTH)' || reason=unowned
      declare_user "$APP_USER" "$options"
      [ -z "$reason" ] || note_new_user "$POSTGRES_DB" "$APP_USER" "$options" "$reason"
      hand_over "$POSTGRES_DB" "$APP_USER" "$options"
    }

    write_outline
    check_ending
    has '^CREATE (ROLE|USER) ([^M]|M[^A])' || create_named_roles
    if has '^\\connect '; then prepare_server; else prepare_database; fi
    # Only the output of pg_dump and pg_dumpall is adapted. Hand-written SQL runs unchanged.
    if has '^(-- PostgreSQL database |CREATE ROLE "?postgres"?;$)'; then
      statements | adapt_beginning | tolerate | private_sql > /dev/null
    else
      statements | private_sql > /dev/null
    fi
    sed -n "s/^-- \($LEFT_OUT\)/\1/p" "$OUTLINE"
    fit_roles
    as_administrator postgres --set app_user="${APP_USER:-}" --set app_database="${POSTGRES_DB:-}" --file=/scripts/loaded.sql
    rm "$OUTLINE" "$PROPERTIES"
  rights.sh: |
    # shellcheck shell=bash
    # Functions that change owners and privileges. They run after a dump is loaded, when a primary starts, and in the Job of addDatabase().
    #
    # An existing role that has its own privileges keeps exactly those privileges. Objects change owner only if the declared user has no
    # privileges in the database yet, if that user has lost its superuser status, or if takeOwnership is set. Every change is logged.
    #
    # OPTIONS is a list of words from the cdk8s app: superuser=true, createdb=true, role=NAME, handover=true and locale=NAME.
    # The state for later runs is stored in two settings of the role, which only a superuser can change and which backups include:
    #   cdk8s.declared  the options of the last run, so that an option that has been removed can be revoked
    #   cdk8s.handover  set for one database: the reason why the role still has to become the owner of the objects there

    # An SQL expression that builds the REVOKE statement for a row of pg_auth_members. Since Postgres 16, each grantor has a separate row.
    REVOCATION="format('REVOKE %s FROM %s%s CASCADE', roleid::regrole, member::regrole,
      CASE WHEN current_setting('server_version_num')::int >= 160000 THEN ' GRANTED BY ' || grantor::regrole END)"

    # as_administrator DATABASE ARGUMENT...: runs psql as postgres. The session overrides the settings and the search path of the database, so
    # that settings and functions of the database's owner have no effect. lock_timeout keeps clients from queueing for long behind a statement
    # that waits for a lock. The Job of addDatabase() sets $ADMINISTRATOR_LOGIN.
    as_administrator() {
      PGDATABASE=$1 PGPASSWORD=${POSTGRES_PASSWORD:-} private_sql --dbname="${ADMINISTRATOR_LOGIN:-user=postgres}" --set revocation="$REVOCATION" \
        --command="SET role = none; SET search_path = pg_catalog, pg_temp; SET statement_timeout = 0; SET lock_timeout = '10s'" \
        --command="SET client_min_messages = warning; SET client_encoding = 'UTF8'" "${@:2}"
    }

    # locale_clause OPTIONS: prints the locale clauses for CREATE DATABASE. The locale's name was validated during synthesis. A language tag
    # such as de-DE selects ICU.
    locale_clause() {
      [[ " $1" =~ \ locale=([^ ]+) ]] || return 0
      case ${BASH_REMATCH[1]} in
        C | POSIX | *[._]*) echo "TEMPLATE template0 LOCALE_PROVIDER libc LOCALE '${BASH_REMATCH[1]}'" ;;
        *) echo "TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE '${BASH_REMATCH[1]}'" ;;
      esac
    }

    # demote ROLES OPTIONS: removes the superuser status of ROLES, a comma-separated list of OIDs. The status is removed last, so that the next
    # run repeats all steps after an interruption.
    demote() {
      local databases database variables=(--set roles="{$1}" --set options="$2")
      [ -n "$1" ] || return 0
      databases=$(as_administrator postgres --command='SELECT datname FROM pg_database WHERE datallowconn')
      while IFS= read -r database; do
        as_administrator "$database" "${variables[@]}" --file=/scripts/demote-objects.sql
      done <<< "$databases"
      as_administrator postgres "${variables[@]}" --file=/scripts/demote-roles.sql
    }

    # demote_all_but USER: demotes all superusers except postgres and USER, after a dump from another server is loaded. Members of the role
    # postgres are included, because that role is a superuser here even if it was an ordinary role on the source.
    demote_all_but() {
      local roles
      roles=$(as_administrator postgres --set user="$1" --file=- <<'END'
    SELECT string_agg(oid::text, ',') FROM pg_roles WHERE pg_has_role(oid, 'postgres', 'MEMBER') AND rolname NOT IN ('postgres', :'user');
    END
      )
      demote "$roles" ''
    }

    # limit_user USER OPTIONS: demotes a user that is a superuser or can become one, unless OPTIONS allow that.
    limit_user() {
      local role
      role=$(as_administrator postgres --set user="$1" --set options="$2" --file=- <<'END'
    SELECT oid FROM pg_roles own WHERE rolname = :'user' AND 'superuser=true' <> ALL (string_to_array(:'options', ' '))
      AND (rolsuper OR EXISTS (
        SELECT FROM pg_auth_members JOIN pg_roles super ON super.rolsuper AND pg_has_role(roleid, super.oid, 'MEMBER')
        WHERE member = own.oid AND 'role=' || pg_get_userbyid(roleid) <> ALL (string_to_array(:'options', ' '))));
    END
      )
      demote "$role" "$2"
    }

    # declare_user USER OPTIONS: creates the user, grants what the options declare, and revokes what only earlier options have declared.
    declare_user() {
      local was_superuser
      was_superuser=$(as_administrator postgres --set user="$1" --file=- <<'END'
    SELECT 'yes' FROM pg_roles, unnest(rolconfig) setting WHERE rolname = :'user' AND setting ~ '^cdk8s\.declared=.*superuser=true';
    END
      )
      [ -z "$was_superuser" ] || limit_user "$1" "$2"
      as_administrator postgres --set user="$1" --set options="$2" --file=/scripts/declared.sql
    }

    # note_new_user DATABASE USER OPTIONS [REASON]: marks a user that has no privileges in the database, so that hand_over makes it the owner of
    # the objects. With the reason "unowned", which is for a dump that names no owners, the user is marked whatever privileges it has.
    note_new_user() {
      as_administrator postgres --set database="$1" --set user="$2" --set options="$3" --set reason="${4:-new}" --file=- <<'END'
    SELECT format('ALTER ROLE %I IN DATABASE %I SET cdk8s.handover = %L', rolname, datname, :'reason')
    FROM pg_roles own, pg_database db WHERE rolname = :'user' AND datname = :'database' AND NOT rolsuper AND (:'reason' = 'unowned' OR NOT (
      EXISTS (SELECT FROM pg_db_role_setting, unnest(setconfig) setting WHERE setrole = own.oid AND setdatabase = db.oid AND setting ~ '^cdk8s\.handover=')
      OR EXISTS (SELECT FROM pg_shdepend WHERE (dbid = db.oid OR (classid = 'pg_database'::regclass AND objid = db.oid))
        AND refclassid = 'pg_authid'::regclass AND pg_has_role(own.oid, refobjid, 'MEMBER'))
      OR EXISTS (SELECT FROM unnest(ARRAY['pg_read_all_data', 'pg_write_all_data']) name
        WHERE pg_has_role(own.oid, name, 'MEMBER') AND 'role=' || name <> ALL (string_to_array(:'options', ' '))))) \gexec
    END
    }

    # hand_over DATABASE USER OPTIONS: makes the user the owner of the database's objects, but only if OPTIONS contain handover=true or the user
    # is marked with cdk8s.handover.
    hand_over() {
      local reason variables=(--set database="$1" --set user="$2" --set options="$3")
      reason=$(as_administrator postgres "${variables[@]}" --file=- <<'END'
    SELECT CASE WHEN 'handover=true' = ANY (string_to_array(:'options', ' ')) THEN 'asked' WHEN NOT rolsuper THEN (
      SELECT substring(setting FROM '=(.*)') FROM pg_db_role_setting, unnest(setconfig) setting
      WHERE setrole = own.oid AND setdatabase = db.oid AND setting ~ '^cdk8s\.handover=') END
    FROM pg_roles own, pg_database db WHERE rolname = :'user' AND datname = :'database';
    END
      )
      [ -z "$reason" ] || as_administrator "$1" "${variables[@]}" --set reason="$reason" --file=/scripts/handover.sql
    }
  roll-back.sh: |
    # shellcheck shell=sh disable=SC2153,SC2154 # exchange.sh sets these variables.
    # Replaces the data of a single-member server with the backup that rollBackTo names. recovery.sh sources this file.
    #
    # The loader is the server's load.sh. It finds the file "backup" in the folder $LOAD_INTO, and creates a complete data folder "data" there.
    # The old data is not touched until the new folder exists. Whether it succeeds or fails, a rollback is marked as used before the server
    # accepts clients again, because a later attempt would discard the clients' writes.

    # Every start deletes this folder, so it has a name that users are unlikely to give to their own files. MySQL's ready.sh also looks for it.
    WORK=$VOLUME/cdk8s-rollback
    # This file exists while the data folders are being renamed. It contains the path of the new folder, the new name of the old folder, and the
    # values of ROLLBACK and ROLLBACK_FILE.
    SWAP=$WORK/swap
    ROLLING_BACK=$RECOVERY/rolling-back
    SET_ASIDE=before-rollback

    # Moves the old data aside and the new data into its place. This also completes a swap that a crash has interrupted.
    finish_swap() {
      [ -e "$SWAP" ] || return 0
      read -r new aside swap_choice swap_file < "$SWAP"
      if [ -d "$VOLUME/$new" ]; then
        [ ! -d "$DATA" ] || mv "$DATA" "$VOLUME/$aside"
        mv "$VOLUME/$new" "$DATA"
      fi
      note "$swap_file.loaded-${aside##*-}"
      note "$swap_choice.used"
      rm -rf "$WORK" "$ROLLING_BACK"
      sync "$VOLUME"
      put "$EVENT" "$RESTORED"
      echo "Rolled back to $(describe "$swap_file"). The previous data is in $VOLUME/$aside."
    }

    # swap_with FOLDER: the folder is relative to the volume.
    swap_with() {
      while [ -e "$VOLUME/$SET_ASIDE-$(now)" ]; do sleep 1; done
      echo "$1 $SET_ASIDE-$(now) $ROLLBACK $ROLLBACK_FILE" > "$SWAP.new"
      sync "$SWAP.new"
      mv "$SWAP.new" "$SWAP"
      sync "$WORK" "$VOLUME"
      finish_swap
    }

    report_failed_rollback() {
      echo "The rollback to $ROLLBACK_FILE has failed, so the server keeps its data. To try again, correct the file or raise the attempt in rollBackTo. See $PAGE#roll-back."
    }

    report_used_rollback() {
      if [ -e "$NOTES/$ROLLBACK.failed" ]; then report_failed_rollback; else echo "$ROLLBACK_IS_SKIPPED"; fi
    }

    # give_up REASON
    give_up() {
      rm -rf "$WORK" "$ROLLING_BACK" "$VOLUME"/restore.download-*
      # The note contains no reason, because an empty file can still be created on a full disk.
      note "$ROLLBACK.failed"
      note "$ROLLBACK.used"
      put "$EVENT" "$ROLLBACK_FAILED"
      echo "$1"
      report_failed_rollback
    }

    ask_for_rollback() {
      put "$REQUEST" rollback
      until answer=$(cat "$ANSWER" 2> /dev/null); do sleep 1; done
      rm -f "$REQUEST" "$ANSWER"
      read_verdict "$answer"
    }

    # load_and_swap LOADER...
    load_and_swap() {
      mv "$VOLUME/$download" "$WORK/backup"
      touch "$ROLLING_BACK"
      # A failed loader can leave a server running, so the container exits. The next container finds $ROLLING_BACK and abandons the rollback,
      # which also covers a container that ran out of memory.
      LOAD_INTO=$WORK RECOVERY='' "$@" || {
        echo "$ROLLBACK_FILE cannot be loaded, for the reason above. The server restarts with its previous data." >&2
        exit 1
      }
      swap_with "${WORK##*/}/data"
    }

    # roll_back_from_bucket LOADER...
    roll_back_from_bucket() {
      echo "Rolling back to $(describe "$ROLLBACK_FILE")."
      ask_for_rollback
      case $verdict in
        backup) load_and_swap "$@" ;;
        used)
          text_of "$answer"
          rm -rf "$WORK"
          note "$ROLLBACK.used"
          ;;
        *) give_up "$(text_of "$answer")" ;;
      esac
    }

    # roll_back LOADER...
    roll_back() {
      rm -rf "$WORK"
      [ -n "${ROLLBACK:-}" ] || return 0
      if [ -e "$NOTES/$ROLLBACK.used" ]; then
        report_used_rollback
      elif [ -e "$ROLLING_BACK" ]; then
        give_up "The backup did not load. The previous log of this container has the reason."
      elif ! mkdir -p "$NOTES" "$WORK"; then
        give_up "The volume has no room."
      elif [ "${ROLLBACK_FILE%-*}" != "$SET_ASIDE" ]; then
        roll_back_from_bucket "$@"
      elif [ -d "$VOLUME/$ROLLBACK_FILE" ]; then
        swap_with "$ROLLBACK_FILE"
      else
        give_up "The volume has no folder $ROLLBACK_FILE."
      fi
    }

    # A rollback is skipped on an empty volume, because it would take the place of a restore of newer data.
    skip_rollback() {
      [ -n "${ROLLBACK:-}" ] || return 0
      [ -e "$NOTES/$ROLLBACK.used" ] || note "$ROLLBACK.used"
      echo "This volume has no data, so the rollback to $ROLLBACK_FILE counts as done. To roll back once the server has data, raise the attempt in rollBackTo."
    }

    list_set_aside() {
      for folder in "$VOLUME/$SET_ASIDE"-*; do
        [ ! -d "$folder" ] || echo "A rollback has set data aside in $folder. To return to it or to free its space, see $PAGE#undo-a-rollback."
      done
    }
  start.sh: |
    #!/bin/bash
    # start.sh SETTING...: starts a member. The shell remains process 1. If Postgres were process 1, it would inherit the orphaned processes of
    # probes, mistake their failure for the crash of a backend, and drop all connections.
    set -euo pipefail
    . /scripts/lib.sh
    . /scripts/history.sh
    . /scripts/newer-copies.sh
    . /scripts/volume-lock.sh
    . /scripts/recovery-hook.sh
    trap 'exit 1' INT TERM

    [ -z "${POSTGRES_PASSWORD+set}" ] || check_password postgres "$POSTGRES_PASSWORD"
    [ -z "${APP_PASSWORD+set}" ] || check_password "$APP_USER" "$APP_PASSWORD"

    write_access_rules() {
      local kind=host method=trust
      [ -z "${TLS_DIR:-}" ] || kind=hostssl
      [ -z "${POSTGRES_PASSWORD:-}" ] || method=scram-sha-256
      cat > "$RUN/pg_hba.conf" <<END
    local all all trust
    local replication all trust
    $kind all all all $method
    $kind replication all all $method
    END
    }

    # Prints how much WAL may be retained for an absent standby, so that the WAL does not fill the volume. A file system without a size, such as
    # Amazon EFS, reports exabytes and gets a fixed limit.
    slot_limit() {
      local megabytes petabyte=$((1024 ** 3))
      megabytes=$(df -Pm "$VOLUME" | awk 'NR == 2 { print $2 }')
      if ((megabytes < petabyte)); then echo "$((megabytes / 4))MB"; else echo 16GB; fi
    }

    # Waits while a standby has writes that this primary lacks. Only a running server knows where its WAL ends after a crash, so a temporary
    # server runs without clients and standbys during the comparison.
    check_own_disk() {
      local -x PGHOST=$PRIVATE
      local member
      # Stopping the temporary server writes a checkpoint. wal_keep_size keeps that checkpoint from removing WAL that a standby
      # without a slot still needs.
      start_private_server "$PGDATA" "--wal_keep_size=$(slot_limit)" "${settings[@]}" --max_logical_replication_workers=0
      trap 'stop_server; exit 1' INT TERM
      wait_until_newest
      # shellcheck disable=SC2154 # newer-copies.sh sets it.
      for member in "${unseen[@]}"; do withdraw_slot "$member"; done
      stop_server
    }

    lock_volume "$VOLUME"
    write_access_rules
    settings=("--hba_file=$RUN/pg_hba.conf" "--max_slot_wal_keep_size=$(slot_limit)" "$@" "--cdk8s.member=$POD_NAME")
    [ -z "${TLS_DIR:-}" ] || settings+=(--ssl=on "--ssl_cert_file=$TLS_DIR/tls.crt" "--ssl_key_file=$TLS_DIR/tls.key")

    rm -rf "$PRIVATE"
    mkdir "$PRIVATE"
    DATA=$PGDATA recovery begin /scripts/load.sh "${settings[@]}"
    was_empty=false
    if [ ! -s "$PGDATA/PG_VERSION" ]; then
      was_empty=true
      # fill.sh runs in the background, because a shell handles no signal while it waits for a foreground command.
      /scripts/fill.sh "${settings[@]}" &
      wait $!
    fi
    if is_primary; then DATA=$PGDATA recovery confirm; fi
    rm -f "$VOLUME"/restore.*
    # With fsGroup, the kubelet makes the volume writable for the group, and Postgres refuses a data folder with that mode.
    chmod 00700 "$PGDATA"
    # After a crash, these lock files contain a process ID from the old container, which another process may have by now.
    rm -f "$PGDATA/postmaster.pid" "$RUN"/.s.PGSQL.*

    # The check is skipped if the primary has the data of a standby. Such a primary accepts no writes anyway, and its
    # readiness probe says what to do.
    if is_primary && ! $was_empty && [ -n "$(other_members)" ] && [ ! -e "$PGDATA/standby.signal" ]; then check_own_disk; fi

    settings+=('--listen_addresses=*' "--unix_socket_directories=$RUN")
    if ! is_primary; then
      touch "$PGDATA/standby.signal"
      mapfile -t limits < <(standby_limits "$PGDATA" "$@")
      settings+=("${limits[@]}" "--primary_slot_name=$(slot_of "$POD_NAME")")
      settings+=("--primary_conninfo=$(standby_login "$PRIMARY_HOST") application_name=$POD_NAME")
      PGPASSWORD=$(replication_password)
      export PGPASSWORD
    fi

    env "${SERVER_ENVIRONMENT[@]}" postgres "${settings[@]}" &
    server=$!
    # With TERM, Postgres would wait for its clients to leave.
    trap 'kill -INT "$server"' INT TERM
    /scripts/upkeep.sh "$server" &
    watch_unseen kill -INT "$server" &

    status=1
    while kill -0 "$server" 2> /dev/null; do
      wait "$server" && status=0 || status=$?
    done
    exit "$status"
  trial-members: |
    ledger-0
  trial.sh: |
    # shellcheck shell=sh
    # The part of a trial restore that all servers share. The trial pod has a member's container, the backup at the path where a restore puts
    # it, and a list of members that names only this pod. The real start script therefore restores the backup as it would on a new server.

    # try_restore SETTING...: returns once the server passes its readiness probe. The server runs until the container ends.
    try_restore() {
      # Without the file, the server would start empty and be ready.
      [ -s "$BACKUP_FILE" ] || fail "There is no backup to restore."
      trap 'exit 1' INT TERM
      # No lock is needed, because no other pod mounts this scratch volume. Recovery is off, because this pod has no container for
      # fetch-backup.sh. IS_TRIAL keeps foreign tables from connecting, because a real restore may not reach their servers.
      IS_TRIAL=yes VOLUME_IS_LOCKED=yes RECOVERY='' /scripts/start.sh "$@" &
      trial_server=$!
      until /scripts/ready.sh > /dev/null 2>&1; do
        kill -0 "$trial_server" 2> /dev/null ||
          fail "The trial restore of $(cat /notes/name) has failed, for the reason above. See node_modules/cdk8s-stateful/docs/guides/backups.md#when-a-trial-restore-fails."
        sleep 2
      done
      echo "A server has started from $(cat /notes/name)."
    }
  upkeep.sh: |
    #!/bin/bash
    # upkeep.sh PID: runs beside the server, and maintains its accounts and replication slots. A step that fails is tried
    # again in the next round.
    set -uo pipefail
    . /scripts/lib.sh
    . /scripts/history.sh
    . /scripts/renewal.sh
    server=$1

    # The replication slot of a removed member would retain WAL and dead rows that no standby needs.
    drop_unused_slots() {
      local member slots=
      for member in $(other_members); do slots+=" $(slot_of "$member")"; done
      sql --set slots="$slots" <<'END'
    SELECT 'Dropped the slot ' || slot_name || ' of a removed member.', pg_drop_replication_slot(slot_name) FROM pg_replication_slots
    WHERE slot_name ~ '^member_\d+(_absent)?$' AND NOT active AND replace(slot_name, '_absent', '') <> ALL (string_to_array(:'slots', ' '));
    END
    }

    # Drops a slot copy that withdraw_slot has made, once the standby replicates again. The copy is also dropped if max_replication_slots is
    # reached, because the standby could not create its own slot otherwise.
    drop_copied_slots() {
      sql > /dev/null <<'END'
    SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots copied
    WHERE slot_name ~ '^member_\d+_absent$' AND (
      EXISTS (SELECT FROM pg_replication_slots JOIN pg_stat_replication ON pid = active_pid
        WHERE slot_name || '_absent' = copied.slot_name AND flush_lsn IS NOT NULL)
      OR (SELECT count(*) FROM pg_replication_slots) >= current_setting('max_replication_slots')::int);
    END
    }

    # Creates this standby's replication slot, but only if the primary has all writes of the standby. Otherwise replication would
    # overwrite the standby's WAL.
    rejoin() {
      case $(compare "$FIRST_POD" "$POD_NAME") in
        contained) keep_slot "$POD_NAME" ask "$PRIMARY_HOST" ;;
        newer)
          touch "$OTHER_HISTORY"
          report "This standby has writes that the primary lacks, so it keeps its data and does not follow. See $PAGE#an-older-disk."
          ;;
      esac
    }

    # Another release of the system's libraries may sort text differently, and indexes on text then miss rows. Postgres warns only its clients.
    report_collations() {
      sql <<'END'
    SELECT format('The database %s was created with version %s of its collation, and this image has %s. Indexes on text may miss rows. '
      'To repair them, connect to it as postgres, run REINDEX DATABASE %4$I, and then ALTER DATABASE %4$I REFRESH COLLATION VERSION. '
      'See docs/software/postgres.md#a-new-collation-version.',
      datname, datcollversion, pg_database_collation_actual_version(oid), datname)
    FROM pg_catalog.pg_database WHERE datallowconn AND datcollversion <> pg_database_collation_actual_version(oid) ORDER BY datname;
    END
    }

    on_renewal kill -HUP "$server"
    until pg_isready --quiet; do sleep 1; done
    if is_primary; then
      report_collations
      until set_accounts; do sleep 10; done
    fi

    while :; do
      if is_primary; then
        drop_unused_slots
        drop_copied_slots
      elif [ "$(own_state)" = detached ] && primary_answers; then
        rejoin
      fi
      sleep 10
    done
  verify.sh: |
    #!/bin/bash
    # verify.sh SETTING...: restores a backup into a temporary server, and prints the number of tables in each database.
    set -euo pipefail
    . /scripts/lib.sh
    . /scripts/trial.sh

    # The temporary server must not connect to the real server, write to its WAL archive, or run its scheduled jobs.
    export PRIMARY_HOST=trial.invalid MEMBER_DOMAIN=invalid
    isolation=(--archive_mode=off --cron.launch_active_jobs=off)
    # This setting blocks foreign tables of every wrapper, but early minor versions of Postgres 15 and 16 lack it. See also SERVER_ENVIRONMENT.
    if postgres -C restrict_nonsystem_relation_kind -D "$VOLUME" --config_file=/dev/null &> /dev/null; then
      isolation+=(--restrict_nonsystem_relation_kind=foreign-table)
    fi
    try_restore "$@" "${isolation[@]}"

    sql --command='SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1' | while IFS= read -r database; do
      PGDATABASE=$database sql --command="SELECT format('Tables in the database %I: %s', current_database(), count(*)) FROM pg_stat_user_tables"
    done
  volume-lock.sh: |
    # shellcheck shell=sh
    # After `kubectl delete pod --force`, the new pod starts while the old pod is still stopping, and both pods have the volume mounted.

    # lock_volume FOLDER [NAME [COMMAND]]: waits until no other pod has the lock, however long that takes. Call it before the first change to the
    # volume. COMMAND runs once, and only if this pod has to wait.
    #
    # The lock belongs to file descriptor 9, which all child processes inherit. The lock therefore lasts until the last process that could write
    # has ended. Never move or delete the lock file, because the next pod would lock a different file. The file's name starts with a dot, so
    # that `*` does not match it.
    # Two containers of one pod that write different files pass different NAMEs. VOLUME_IS_LOCKED says that this pod already has the lock.
    lock_volume() {
      [ -z "${VOLUME_IS_LOCKED:-}" ] || return 0
      lock_file=$1/.${2:-volume}.lock
      if command -v flock > /dev/null; then
        # The next pod may run as another user of the same group.
        (umask 007 && : >> "$lock_file")
        exec 9>> "$lock_file"
        wait_for_lock "${3:-true}"
      else
        warn_of_no_lock "this image has no flock command"
      fi
      export VOLUME_IS_LOCKED=yes
    }

    # BusyBox's flock has no timeout, and has the same exit code for every failure. So the error text tells the cases apart: the flock of both
    # BusyBox and util-linux prints nothing if another process holds the lock.
    wait_for_lock() {
      lock_report=
      until lock_error=$(LC_ALL=C flock -n 9 2>&1); do
        case $lock_error in
          *'No locks available' | *[Nn]'ot supported' | *'not implemented')
            warn_of_no_lock "its file system has no locks ($lock_error)"
            return
            ;;
          '') lock_reason="Waiting for the lock $lock_file. Another pod still uses this volume, probably one that was deleted with --force. This pod starts when that one has stopped." ;;
          *) lock_reason="Waiting for the lock $lock_file, which cannot be taken: $lock_error" ;;
        esac
        [ -n "$lock_report" ] || "$1"
        [ "$lock_reason" = "$lock_report" ] || echo "$lock_reason"
        lock_report=$lock_reason
        sleep 1
      done
      [ -z "$lock_report" ] || echo "This pod now has the lock $lock_file."
    }

    warn_of_no_lock() {
      echo "Warning: this pod cannot lock its volume, because $1. Never delete the pod with --force: two pods would write to the volume at once." >&2
    }
---
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-backup
  namespace: payments
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        acme.example/cost-center: "4100"
        acme.example/team: payments
        app.kubernetes.io/component: backup
        app.kubernetes.io/name: ledger-backup
        app.kubernetes.io/part-of: ledger
    spec:
      activeDeadlineSeconds: 21600
      backoffLimit: 2
      template:
        metadata:
          labels:
            acme.example/cost-center: "4100"
            acme.example/team: payments
            app.kubernetes.io/component: backup
            app.kubernetes.io/name: ledger-backup
            app.kubernetes.io/part-of: ledger
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /scripts/bucket.sh
                - prune
                - "7"
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: BUCKET
                  value: acme-staging-backups
                - name: SERVER
                  value: ledger
                - name: NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: RCLONE_S3_PROVIDER
                  value: AWS
                - name: RCLONE_S3_NO_CHECK_BUCKET
                  value: "true"
                - name: RCLONE_S3_ACCESS_KEY_ID
                  valueFrom:
                    secretKeyRef:
                      key: AWS_ACCESS_KEY_ID
                      name: s3-keys
                - name: RCLONE_S3_SECRET_ACCESS_KEY
                  valueFrom:
                    secretKeyRef:
                      key: AWS_SECRET_ACCESS_KEY
                      name: s3-keys
              image: registry.acme.example/mirror/rclone/rclone:1.73.3
              name: prune
              resources:
                limits:
                  cpu: 1000m
                  memory: 256Mi
                requests:
                  cpu: 250m
                  memory: 256Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /cluster
                  name: cluster
                  readOnly: true
                - mountPath: /notes
                  name: notes
                - mountPath: /tmp
                  name: tmp-prune
          enableServiceLinks: false
          imagePullSecrets:
            - name: acme-pull
          initContainers:
            - command:
                - /scripts/origin.sh
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: PRIMARY_HOST
                  value: ledger-primary.payments.svc.cluster.local
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: ledger-password
              image: registry.acme.example/mirror/library/postgres:17.10-trixie
              name: origin
              resources:
                limits:
                  cpu: 1000m
                  memory: 128Mi
                requests:
                  cpu: 250m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /notes
                  name: notes
                - mountPath: /tmp
                  name: tmp-origin
            - command:
                - /scripts/backup.sh
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: BACKUP_FILE
                  value: /backup/.incomplete-$(POD_NAME)
                - name: PRIMARY_HOST
                  value: ledger-primary.payments.svc.cluster.local
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: ledger-password
              image: registry.acme.example/mirror/library/postgres:17.10-trixie
              name: dump
              resources:
                limits:
                  cpu: 1000m
                  memory: 2Gi
                requests:
                  cpu: 250m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /backup
                  name: scratch
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /tmp
                  name: tmp-dump
            - command:
                - /scripts/backup-files.sh
                - commit
                - ledger
                - sql.gz
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: BACKUP_FILE
                  value: /backup/.incomplete-$(POD_NAME)
              image: registry.acme.example/mirror/library/postgres:17.10-trixie
              name: commit
              resources:
                limits:
                  cpu: 1000m
                  memory: 128Mi
                requests:
                  cpu: 250m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /backup
                  name: scratch
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /tmp
                  name: tmp-commit
            - command:
                - /scripts/bucket.sh
                - upload
                - sql.gz
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: BACKUP_FILE
                  value: /backup/latest
                - name: BUCKET
                  value: acme-staging-backups
                - name: SERVER
                  value: ledger
                - name: NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: RCLONE_S3_PROVIDER
                  value: AWS
                - name: RCLONE_S3_NO_CHECK_BUCKET
                  value: "true"
                - name: RCLONE_S3_ACCESS_KEY_ID
                  valueFrom:
                    secretKeyRef:
                      key: AWS_ACCESS_KEY_ID
                      name: s3-keys
                - name: RCLONE_S3_SECRET_ACCESS_KEY
                  valueFrom:
                    secretKeyRef:
                      key: AWS_SECRET_ACCESS_KEY
                      name: s3-keys
              image: registry.acme.example/mirror/rclone/rclone:1.73.3
              name: upload-to-bucket
              resources:
                limits:
                  cpu: 1000m
                  memory: 276Mi
                requests:
                  cpu: 250m
                  memory: 276Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /backup
                  name: scratch
                  readOnly: true
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /cluster
                  name: cluster
                  readOnly: true
                - mountPath: /notes
                  name: notes
                - mountPath: /tmp
                  name: tmp-upload-to-bucket
          nodeSelector:
            acme.example/pool: data
          priorityClassName: data
          restartPolicy: Never
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          volumes:
            - configMap:
                defaultMode: 365
                name: ledger-scripts
              name: scripts
            - configMap:
                name: kube-root-ca.crt
              name: cluster
            - emptyDir:
                sizeLimit: 256Mi
              name: notes
            - emptyDir:
                sizeLimit: 60Gi
              name: scratch
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-prune
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-origin
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-dump
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-commit
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-upload-to-bucket
  schedule: 0 0 * * *
---
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-verify
  namespace: payments
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        acme.example/cost-center: "4100"
        acme.example/team: payments
        app.kubernetes.io/component: verify
        app.kubernetes.io/name: ledger-verify
        app.kubernetes.io/part-of: ledger
    spec:
      activeDeadlineSeconds: 21600
      backoffLimit: 1
      template:
        metadata:
          labels:
            acme.example/cost-center: "4100"
            acme.example/team: payments
            app.kubernetes.io/component: verify
            app.kubernetes.io/name: ledger-verify
            app.kubernetes.io/part-of: ledger
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /scripts/bucket.sh
                - record_trial
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: BUCKET
                  value: acme-staging-backups
                - name: SERVER
                  value: ledger
                - name: NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: RCLONE_S3_PROVIDER
                  value: AWS
                - name: RCLONE_S3_NO_CHECK_BUCKET
                  value: "true"
                - name: RCLONE_S3_ACCESS_KEY_ID
                  valueFrom:
                    secretKeyRef:
                      key: AWS_ACCESS_KEY_ID
                      name: s3-keys
                - name: RCLONE_S3_SECRET_ACCESS_KEY
                  valueFrom:
                    secretKeyRef:
                      key: AWS_SECRET_ACCESS_KEY
                      name: s3-keys
              image: registry.acme.example/mirror/rclone/rclone:1.73.3
              name: record
              resources:
                limits:
                  cpu: 1000m
                  memory: 256Mi
                requests:
                  cpu: 250m
                  memory: 256Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /cluster
                  name: cluster
                  readOnly: true
                - mountPath: /notes
                  name: notes
                - mountPath: /tmp
                  name: tmp-record
          enableServiceLinks: false
          imagePullSecrets:
            - name: acme-pull
          initContainers:
            - command:
                - /scripts/bucket.sh
                - download_for_trial
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_ORDINAL
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
                - name: BUCKET
                  value: acme-staging-backups
                - name: SERVER
                  value: ledger
                - name: NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: RCLONE_S3_PROVIDER
                  value: AWS
                - name: RCLONE_S3_NO_CHECK_BUCKET
                  value: "true"
                - name: RCLONE_S3_ACCESS_KEY_ID
                  valueFrom:
                    secretKeyRef:
                      key: AWS_ACCESS_KEY_ID
                      name: s3-keys
                - name: RCLONE_S3_SECRET_ACCESS_KEY
                  valueFrom:
                    secretKeyRef:
                      key: AWS_SECRET_ACCESS_KEY
                      name: s3-keys
                - name: BACKUP_FILE
                  value: /var/lib/postgresql/data/restore.sql.gz
              image: registry.acme.example/mirror/rclone/rclone:1.73.3
              name: fetch
              resources:
                limits:
                  cpu: 1000m
                  memory: 256Mi
                requests:
                  cpu: 250m
                  memory: 256Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scripts
                  name: scripts
                  readOnly: true
                - mountPath: /cluster
                  name: cluster
                  readOnly: true
                - mountPath: /notes
                  name: notes
                - mountPath: /var/lib/postgresql/data
                  name: scratch
                - mountPath: /tmp
                  name: tmp-fetch
            - args:
                - --hot_standby_feedback=on
                - --wal_receiver_timeout=30s
              command:
                - /scripts/verify.sh
              env:
                - name: POD_NAME
                  value: ledger-0
                - name: POD_ORDINAL
                  value: "0"
                - name: PGDATA
                  value: /var/lib/postgresql/data/pgdata
                - name: PGHOST
                  value: /var/run/postgresql
                - name: PGUSER
                  value: postgres
                - name: FIRST_POD
                  value: ledger-0
                - name: MEMBER_DOMAIN
                  value: ledger.payments.svc.cluster.local
                - name: PRIMARY_HOST
                  value: ledger-primary.payments.svc.cluster.local
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: ledger-password
                - name: RECOVERY
                  value: /run/recovery
                - name: BACKUP_FILE
                  value: /var/lib/postgresql/data/restore.sql.gz
              image: registry.acme.example/mirror/library/postgres:17.10-trixie
              name: restore
              resources:
                limits:
                  cpu: 2000m
                  memory: 2Gi
                requests:
                  cpu: 500m
                  memory: 2Gi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /notes
                  name: notes
                - mountPath: /var/lib/postgresql/data
                  name: scratch
                - mountPath: /scripts
                  name: member-scripts
                  readOnly: true
                - mountPath: /var/run/postgresql
                  name: member-run
                - mountPath: /dev/shm
                  name: member-shm
                - mountPath: /run/recovery
                  name: member-recovery
                - mountPath: /tmp
                  name: member-tmp-postgres
          nodeSelector:
            acme.example/pool: data
          priorityClassName: data
          restartPolicy: Never
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 999
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          volumes:
            - configMap:
                defaultMode: 365
                name: ledger-scripts
              name: scripts
            - configMap:
                name: kube-root-ca.crt
              name: cluster
            - emptyDir:
                sizeLimit: 256Mi
              name: notes
            - emptyDir:
                sizeLimit: 60Gi
              name: scratch
            - configMap:
                defaultMode: 365
                items:
                  - key: lib.sh
                    path: lib.sh
                  - key: history.sh
                    path: history.sh
                  - key: start.sh
                    path: start.sh
                  - key: fill.sh
                    path: fill.sh
                  - key: restore.sh
                    path: restore.sh
                  - key: upkeep.sh
                    path: upkeep.sh
                  - key: ready.sh
                    path: ready.sh
                  - key: change-password.sh
                    path: change-password.sh
                  - key: backup.sh
                    path: backup.sh
                  - key: accounts.sh
                    path: accounts.sh
                  - key: dumps.sh
                    path: dumps.sh
                  - key: rights.sh
                    path: rights.sh
                  - key: accounts.sql
                    path: accounts.sql
                  - key: declared.sql
                    path: declared.sql
                  - key: demote-objects.sql
                    path: demote-objects.sql
                  - key: demote-roles.sql
                    path: demote-roles.sql
                  - key: handover.sql
                    path: handover.sql
                  - key: loaded.sql
                    path: loaded.sql
                  - key: newer-copies.sh
                    path: newer-copies.sh
                  - key: renewal.sh
                    path: renewal.sh
                  - key: recovery-hook.sh
                    path: recovery-hook.sh
                  - key: backup-files.sh
                    path: backup-files.sh
                  - key: flush.sh
                    path: flush.sh
                  - key: volume-lock.sh
                    path: volume-lock.sh
                  - key: bucket.sh
                    path: bucket.sh
                  - key: bucket-files.sh
                    path: bucket-files.sh
                  - key: origin.sh
                    path: origin.sh
                  - key: trial.sh
                    path: trial.sh
                  - key: verify.sh
                    path: verify.sh
                  - key: trial-members
                    path: members
                  - key: recovery.sh
                    path: recovery.sh
                  - key: roll-back.sh
                    path: roll-back.sh
                  - key: exchange.sh
                    path: exchange.sh
                  - key: fetch-backup.sh
                    path: fetch-backup.sh
                  - key: choose-backup.sh
                    path: choose-backup.sh
                  - key: bucket-series.sh
                    path: bucket-series.sh
                  - key: load.sh
                    path: load.sh
                name: ledger-scripts
              name: member-scripts
            - emptyDir:
                sizeLimit: 256Mi
              name: member-run
            - emptyDir:
                medium: Memory
                sizeLimit: 2Gi
              name: member-shm
            - emptyDir:
                sizeLimit: 256Mi
              name: member-recovery
            - emptyDir:
                sizeLimit: 256Mi
              name: member-tmp-postgres
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-record
            - emptyDir:
                sizeLimit: 256Mi
              name: tmp-fetch
  schedule: 0 0 * * 0
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-verify
  namespace: payments
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: verify
      app.kubernetes.io/part-of: ledger
  policyTypes:
    - Ingress
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    acme.example/cost-center: "4100"
    acme.example/team: payments
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: ledger
  name: ledger-recovery
  namespace: payments
data:
  BUCKET: acme-staging-backups
  RCLONE_S3_NO_CHECK_BUCKET: "true"
  RCLONE_S3_PROVIDER: AWS
  SERVER: ledger
  WHEN_EMPTY: wait
