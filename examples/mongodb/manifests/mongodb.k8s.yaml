apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mongo
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mongo
  name: mongo
  namespace: mongodb
spec:
  clusterIP: None
  ports:
    - name: mongodb
      port: 27017
      protocol: TCP
      targetPort: 27017
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: mongo
    app.kubernetes.io/name: mongo
  type: ClusterIP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful.dev/bootstrap: together, 3
    cdk8s-stateful.dev/ignore: "parallel-update-drops-quorum: the members bootstrap together, which needs Parallel"
    cdk8s-stateful.dev/members: quorum
  labels:
    app.kubernetes.io/instance: mongo
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mongo
  name: mongo
  namespace: mongodb
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: mongo
      app.kubernetes.io/name: mongo
  serviceName: mongo
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mongo
        app.kubernetes.io/name: mongo
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --replSet=rs0
            - --bind_ip_all
            - --dbpath=/data/db
            - --wiredTigerCacheSizeGB=0.5
          command:
            - sh
            - -ec
            - |-
              case $ROOT_PASSWORD in '' | *[[:cntrl:]]*) echo 'The password is empty, or has a newline or another control character.'; exit 1; esac
              (umask 077; printf %s "$MEMBER_KEY" > /tmp/key)
              until mongosh --quiet 'mongodb://127.0.0.1/admin?serverSelectionTimeoutMS=60000' --eval 'const members = ["mongo-0.mongo.mongodb.svc.cluster.local:27017","mongo-1.mongo.mongodb.svc.cluster.local:27017","mongo-2.mongo.mongodb.svc.cluster.local:27017"].map((host, _id) => ({ _id, host }));
              config.set("disableLogging", true);
              let state = db.hello();
              while (!state.primary) {
                if (!state.setName && process.env.POD_ORDINAL === "0") {
                  try { rs.initiate({ _id: "rs0", members }); } catch (error) { print(error.message); }
                }
                sleep(2000);
                state = db.hello();
              }
              const admin = connect(state.primary + "/admin");
              for (const each of [db, admin]) each.getSiblingDB("local").auth("__system", process.env.MEMBER_KEY.replace(/\s/g, ""));
              const pwd = process.env.ROOT_PASSWORD;
              if (admin.getUser("root")) admin.changeUserPassword("root", pwd); else admin.createUser({ user: "root", pwd, roles: ["root"] });
              admin.getMongo().close();
              while (true) {
                const all = db.adminCommand("replSetGetStatus").members;
                const own = all.find((member) => member.self);
                const primary = all.find((member) => member.stateStr === "PRIMARY") ?? own;
                if (["PRIMARY", "SECONDARY"].includes(own.stateStr) && primary.optimeDate - own.optimeDate < 30000) fs.writeFileSync("/tmp/ready", "");
                sleep(2000);
              }'; do sleep 2; done &
              exec mongod --keyFile=/tmp/key "$@"
            - mongodb
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_ORDINAL
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: GLIBC_TUNABLES
              value: glibc.pthread.rseq=1
            - name: HOME
              value: /tmp
            - name: MEMBER_KEY
              valueFrom:
                secretKeyRef:
                  key: key
                  name: mongo-passwords
            - name: ROOT_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: root
                  name: mongo-passwords
          image: mongo:8.0.23
          name: mongodb
          ports:
            - containerPort: 27017
              name: mongodb
          readinessProbe:
            exec:
              command:
                - rm
                - /tmp/ready
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - mountPath: /data/db
              name: data
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: mongo
              app.kubernetes.io/name: mongo
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: mongo
              app.kubernetes.io/name: mongo
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        annotations:
          argocd.argoproj.io/compare-options: IgnoreExtraneous
          argocd.argoproj.io/sync-options: Prune=false,Delete=false
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
        volumeMode: Filesystem
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: mongo
    app.kubernetes.io/managed-by: cdk8s
    app.kubernetes.io/name: mongo
  name: mongo
  namespace: mongodb
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: mongo
      app.kubernetes.io/name: mongo
  unhealthyPodEvictionPolicy: IfHealthyBudget
