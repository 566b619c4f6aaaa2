#!/bin/sh
# A short form of the published image's entry point, which gives an agent its data directory.
if [ "$1" = agent ]; then
  shift
  set -- agent -data-dir=/consul/data "$@"
fi
exec consul "$@"
