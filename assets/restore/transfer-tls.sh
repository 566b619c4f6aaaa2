#!/bin/sh
# Transfers the data of restoreFrom with TLS, for restore-once.sh. The serving pod has the server's certificate, which need not contain the
# name of the restore's Service. So a member uses that Service as an HTTP proxy, and asks it for a name that the certificate must contain.
# The proxy shares its port with the questions of the members, so that no NetworkPolicy has to open a second one.
#   FILE_TOKEN  the password for the file
# e2e/servers/operation/encrypted-restores.ts tests this.
set -eu

RCLONE_PORT=8443

# serve: rclone listens only on loopback, and the only file in TLS_FOLDER is a link to the data.
serve() {
  . /scripts/renewal.sh
  # rclone reads the certificate only once, so the container restarts after a renewal.
  on_renewal kill $$
  RCLONE_USER=restore RCLONE_PASS=$FILE_TOKEN exec rclone --config=/dev/null serve http "$TLS_FOLDER" --copy-links --dir-cache-time=0 \
    "--addr=127.0.0.1:$RCLONE_PORT" --cert=/etc/tls/tls.crt --key=/etc/tls/tls.key
}

# dispatch FOLDER: handles one connection on its standard input and output. A tunnel leads to rclone, whichever host the client has asked for.
dispatch() {
  read -r request
  # The empty line after the headers has only a carriage return.
  while read -r header && [ ${#header} -gt 1 ]; do :; done
  case $request in
    CONNECT\ *)
      printf 'HTTP/1.1 200 OK\r\n\r\n'
      exec nc 127.0.0.1 "$RCLONE_PORT"
      ;;
    *) printf '%s\n\r\n' "$request" | httpd -i -h "$1" ;;
  esac
}

# download ADDRESS FILE: the sidecar of a member does not mount the certificate, and gets the CA from recovery.sh. The container of the
# server has no rclone, and finds one on the volume.
download() {
  rclone=$(command -v rclone) || rclone=$(dirname "$2")/restore.rclone
  login=$(printf 'restore:%s' "$FILE_TOKEN" | base64 | tr -d '\n')
  unset NO_PROXY no_proxy
  HTTPS_PROXY=http://$1 RCLONE_CA_CERT=${RECOVERY:-/etc/tls}/ca.crt RCLONE_HEADER="Authorization: Basic $login" \
    exec "$rclone" --config=/dev/null --retries=1 --contimeout=15s --timeout=2m copyurl "https://$TLS_NAME/data" "$2"
}

"$@"
