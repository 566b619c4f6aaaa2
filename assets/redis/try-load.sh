#!/bin/sh
# try-load.sh FILE SETTING...: fails unless a server can load the snapshot.
# The pods of trial restores list their scripts, so this file can be neither removed nor added to other servers.
set -eu
. /scripts/lib.sh

try_load "$@"
