#!/bin/sh
# The command line of ZooKeeper's release.
exec java -cp '/conf:/opt/zookeeper/*' -Xmx128m $CLIENT_JVMFLAGS $JVMFLAGS org.apache.zookeeper.ZooKeeperMain "$@"
