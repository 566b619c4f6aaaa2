#!/bin/sh
# Starts the CouchDB in the folder $1 with the variables and the paths of the published image.
set -eu
cat >/tmp/local.ini <<END
[couchdb]
database_dir = /opt/couchdb/data
view_index_dir = /opt/couchdb/data
[chttpd]
bind_address = any
[chttpd_auth]
secret = $COUCHDB_SECRET
[admins]
$COUCHDB_USER = $COUCHDB_PASSWORD
END
COUCHDB_INI_FILES=$(echo "$1/etc/default.ini" /opt/couchdb/etc/default.d/*.ini /tmp/local.ini)
export COUCHDB_INI_FILES
exec "$1/bin/couchdb" -name "couchdb@$NODENAME" -kernel inet_dist_listen_min 9100 -kernel inet_dist_listen_max 9100
