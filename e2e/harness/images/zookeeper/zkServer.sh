#!/bin/sh
# `zkServer.sh start-foreground` of ZooKeeper's release: the server in place of the shell, with the given configuration, or that of ZOOCFGDIR.
[ "$1" = start-foreground ] || { echo "$0 $*: this one starts in the foreground alone" >&2; exit 1; }
conf=${ZOOCFGDIR:-/conf}
exec java -cp "$conf:/opt/zookeeper/*" "-Xmx${ZK_SERVER_HEAP:-1000}m" $SERVER_JVMFLAGS $JVMFLAGS org.apache.zookeeper.server.quorum.QuorumPeerMain "${2:-$conf/zoo.cfg}"
