#!/bin/sh
# kcat with the variables of connect(). Later options win.
if [ -n "$KAFKA_SASL_PASSWORD" ]; then
  set -- -X "sasl.mechanism=$KAFKA_SASL_MECHANISM" -X "sasl.username=$KAFKA_SASL_USERNAME" -X "sasl.password=$KAFKA_SASL_PASSWORD" "$@"
fi
if [ -n "$KAFKA_SSL_CA_LOCATION" ]; then set -- -X "ssl.ca.location=$KAFKA_SSL_CA_LOCATION" -X ssl.endpoint.identification.algorithm=https "$@"; fi
exec kcat -b "$KAFKA_BOOTSTRAP_SERVERS" -X "security.protocol=$KAFKA_SECURITY_PROTOCOL" -m 15 "$@"
