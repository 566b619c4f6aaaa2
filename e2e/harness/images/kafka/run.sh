#!/bin/sh
# Stands in for the start script of the published image. Kafka's own class turns the KAFKA_* variables into a file and formats the volume.
set -e
mkdir -p /tmp/default /tmp/mounted /tmp/final
touch /tmp/default/server.properties
echo 'Configuration: { Loggers: { Root: { level: WARN }, Logger: [] } }' | tee /tmp/default/log4j2.yaml > /tmp/default/tools-log4j2.yaml
java -cp '/opt/kafka/libs/*' kafka.docker.KafkaDockerWrapper setup --default-configs-dir /tmp/default --mounted-configs-dir /tmp/mounted \
  --final-configs-dir /tmp/final > /tmp/setup.log 2>&1 || grep -i 'already formatted' /tmp/setup.log || { cat /tmp/setup.log; exit 1; }
exec /opt/kafka/bin/kafka-server-start.sh /tmp/final/server.properties
