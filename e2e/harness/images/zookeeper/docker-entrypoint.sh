#!/bin/sh
# Does what the entry point of the published image does for a user that is not root (31z4/zookeeper-docker 3.9.4): a configuration out of
# variables and the number of the server, each only where there is none.
set -e
: "${ZOO_CONF_DIR:=/conf}" "${ZOO_DATA_DIR:=/data}" "${ZOO_DATA_LOG_DIR:=/datalog}"
if [ ! -f "$ZOO_CONF_DIR/zoo.cfg" ]; then
  {
    printf '%s\n' "dataDir=$ZOO_DATA_DIR" "dataLogDir=$ZOO_DATA_LOG_DIR" "tickTime=${ZOO_TICK_TIME:-2000}" "initLimit=${ZOO_INIT_LIMIT:-5}" \
      "syncLimit=${ZOO_SYNC_LIMIT:-2}" "autopurge.snapRetainCount=${ZOO_AUTOPURGE_SNAPRETAINCOUNT:-3}" \
      "autopurge.purgeInterval=${ZOO_AUTOPURGE_PURGEINTERVAL:-0}" "maxClientCnxns=${ZOO_MAX_CLIENT_CNXNS:-60}" \
      "standaloneEnabled=${ZOO_STANDALONE_ENABLED:-true}" "admin.enableServer=${ZOO_ADMINSERVER_ENABLED:-true}"
    for line in ${ZOO_SERVERS:-server.1=localhost:2888:3888;2181}; do echo "$line"; done
    [ -z "$ZOO_4LW_COMMANDS_WHITELIST" ] || echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
    for line in $ZOO_CFG_EXTRA; do echo "$line"; done
  } > "$ZOO_CONF_DIR/zoo.cfg"
fi
[ -f "$ZOO_DATA_DIR/myid" ] || echo "${ZOO_MY_ID:-1}" > "$ZOO_DATA_DIR/myid"
exec "$@"
