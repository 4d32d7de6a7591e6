#!/bin/bash
# Serves the log end offsets of this server to hand-over.sh of another one: tell-ends.sh LOG_DIRS. No tool of Kafka can
# read them for a partition without a leader. A request is a line with a partition and the id of its topic, which
# strangers do not know. The response is the partition, its last leader epoch, and its last offset.
#
# A server names a snapshot after the end of each log when it starts (UnifiedLog.rebuildProducerState). Since then, the
# high watermark is the latest offset that is in a file name or a checkpoint. Values: empty_port.

IFS=, read -r -a directories <<< "$1"
serve_offsets() {
  while read -r -t 300 name topic_id && [[ $name =~ ^[A-Za-z0-9._-]+$ ]]; do
    epoch=-1 offset=0
    for directory in "${directories[@]}"; do
      if ! grep -qsxF "topic_id: $topic_id" "$directory/$name/partition.metadata"; then continue; fi
      epoch=$(cat "$directory/$name/leader-epoch-checkpoint" | awk 'BEGIN { last = -1 } NF == 2 { last = $1 } END { print last }')
      offset=$({
        ls "$directory/$name" | sed -nE 's/^0*([0-9]+)\.(log|snapshot)$/\1/p'
        awk -v name="$name" '$1 "-" $2 == name { print $3 }' "$directory/replication-offset-checkpoint"
      } | sort -n | tail -n 1)
    done 2> /dev/null
    echo "$name $epoch $offset"
  done
}

# Until its port opens, the server has not recovered its logs, and cannot be elected.
until (: < /dev/tcp/127.0.0.1/9092) 2> /dev/null; do sleep 1; done
rm -f /tmp/questions /tmp/answers
mkfifo /tmp/questions /tmp/answers
while true; do
  nc -l -p "$empty_port" > /tmp/questions < /tmp/answers &
  serve_offsets < /tmp/questions > /tmp/answers
  # The client may never close the connection.
  sleep 1
  kill "$!"
  wait
done 2> /dev/null
