#!/bin/sh
# The published image has one program with Node built in; this is the same shell from its npm package.
exec node /opt/mongosh/node_modules/mongosh/bin/mongosh.js "$@"
