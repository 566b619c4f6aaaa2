#!/bin/bash
# Writes the password of the exporter before the other containers start. The exporter reads it only once, so it stays the same for as
# long as the pod exists. It is a hash of the administrator's password, because the standbys get their roles from the primary.
set -euo pipefail

printf 'metrics:%s' "$POSTGRES_PASSWORD" | sha256sum | cut -d ' ' -f 1 > /run/metrics/password
