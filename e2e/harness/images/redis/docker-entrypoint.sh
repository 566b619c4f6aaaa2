#!/bin/sh
# What the entry point of the published image does for a user other than root, except that there are no modules to load.
umask 0077
exec "$@"
