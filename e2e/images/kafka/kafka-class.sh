#!/bin/sh
# What the scripts in bin/ of Kafka's release do: a class of it for each name.
case "${0##*/}" in
  kafka-server-start.sh) class=kafka.Kafka heap=-Xmx1G ;;
  kafka-storage.sh) class=kafka.tools.StorageTool ;;
  kafka-topics.sh) class=org.apache.kafka.tools.TopicCommand ;;
  kafka-console-producer.sh) class=org.apache.kafka.tools.ConsoleProducer ;;
  kafka-console-consumer.sh) class=org.apache.kafka.tools.consumer.ConsoleConsumer ;;
  kafka-metadata-quorum.sh) class=org.apache.kafka.tools.MetadataQuorumCommand ;;
  kafka-reassign-partitions.sh) class=org.apache.kafka.tools.reassign.ReassignPartitionsCommand ;;
  *) echo "$0: no such script" >&2; exit 1 ;;
esac
exec java ${KAFKA_HEAP_OPTS:-${heap:--Xmx256M}} $KAFKA_OPTS -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp '/opt/kafka/libs/*' "$class" "$@"
