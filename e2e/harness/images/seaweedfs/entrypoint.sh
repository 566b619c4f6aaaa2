#!/bin/sh
# A short form of the published image's entry point. That image starts in /data, and keeps the data of `server` there.
cd /data || exit
if [ "$1" = server ]; then
  shift
  set -- server -dir=/data "$@"
fi
exec weed "$@"
