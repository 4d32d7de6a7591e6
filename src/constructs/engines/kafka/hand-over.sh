#!/bin/bash
# Runs before a server without data starts: hand-over.sh HOSTS. After a crash of all copies of a partition, Kafka waits
# for its last leader, and elects it even if its volume is empty (PartitionChangeBuilder.canElectLastKnownLeader). The
# other copies then delete their records. So this script has another copy elected first.
#
# It waits until all other copies run, and chooses by leader epoch and then by offset, as KIP-966 proposes. Sizes would
# not do: a copy that was away still has the records that the others have deleted as too old. An election takes the
# first running replica, so the script may have to reassign the partition. The tool refuses a server that is down, so
# this one is left out until catch-up.sh runs. Values: empty_port.

#include ../../scripts/library/refuse.sh
#include tools.sh
server=
until [ -n "$server" ]; do
  for host; do if is_open "$host" 9092; then server=$host; fi; done
  sleep 1
done

# peer_offsets ORDINAL sends stdin to tell-ends.sh of that server, and prints the response.
peer_offsets() { timeout 120 bash -c 'exec 3<> "/dev/tcp/$0/$1" && { { cat; echo; } <&0 >&3 & exec cat <&3; }' "${POD_NAME%-*}-$1.${POD_HOST#*.}" "$empty_port" 2> /dev/null; }

while describe; do
  # A line for each partition that this server would lead: leader, topic, partition, the id of the topic, and replicas.
  endangered=$(scan_partitions 'field("TopicId") != "" { topic_id = field("TopicId") }
    field("Replicas") ~ /,/ && (field("Leader") == id || field("Leader") == "none" && (lists("Isr") || lists("Elr") || lists("LastKnownElr"))) {
      print field("Leader"), field("Topic"), field("Partition"), topic_id, field("Replicas")
    }')
  if [ -z "$endangered" ]; then break; fi

  unset epochs offsets
  declare -A epochs=() offsets=()
  for replica in $(cut -d ' ' -f 5 <<< "$endangered" | tr , '\n' | sort -u | grep -vxF "$id"); do
    while read -r name epoch offset; do
      if [[ "$epoch $offset" =~ ^-?[0-9]+\ [0-9]+$ ]]; then epochs[$replica/$name]=$epoch offsets[$replica/$name]=$offset; fi
    done < <(awk '{ print $2 "-" $3, $4 }' <<< "$endangered" | peer_offsets "$replica")
  done

  chosen='' reordered=
  while read -r leader topic partition _ replicas; do
    if [ "$leader" != none ]; then continue; fi
    first='' best='' unreachable=
    for replica in ${replicas//,/ }; do
      copy=$replica/$topic-$partition
      if [ "$replica" = "$id" ]; then continue; fi
      if [ -z "${epochs[$copy]:-}" ]; then unreachable="${unreachable:+$unreachable }${POD_NAME%-*}-$replica"; continue; fi
      first=${first:-$copy} best=${best:-$copy}
      if (( ${epochs[$copy]} > ${epochs[$best]} || ${epochs[$copy]} == ${epochs[$best]} && ${offsets[$copy]} > ${offsets[$best]} )); then best=$copy; fi
    done
    named="\"topic\":\"$topic\",\"partition\":$partition"
    if [ -n "$unreachable" ] && [ ! -e /tmp/elect ]; then
      refuse kafka-copies-away
    elif [ -n "$unreachable" ] || [ "$best" = "$first" ]; then
      chosen="$chosen${chosen:+,}{$named}"
    else
      # A file for each partition with its earlier replicas, from which catch-up.sh gives it back to this server.
      mkdir -p /var/lib/kafka/data/reassigned
      if [ ! -s "/var/lib/kafka/data/reassigned/$topic-$partition" ]; then echo "{$named,\"replicas\":[$replicas]}" > "/var/lib/kafka/data/reassigned/$topic-$partition"; fi
      rest=$(tr , '\n' <<< "$replicas" | grep -vxF -e "$id" -e "${best%/*}" | sed 's/^/,/' | tr -d '\n')
      reordered="$reordered${reordered:+,}{$named,\"replicas\":[${best%/*}$rest]}"
      echo "The copy of $topic-$partition on ${POD_NAME%-*}-${best%/*} is the latest, and is to lead."
    fi
  done <<< "$endangered"

  if [ -n "$reordered" ]; then
    sync -f /var/lib/kafka/data/reassigned
    reassign "$reordered"
  fi
  if [ -n "$chosen" ]; then
    echo "{\"partitions\":[$chosen]}" > /tmp/election.json
    # The option for the settings has another name before 4.2.
    for option in --command-config --admin.config; do
      if tool leader-election "$option" /tmp/admin.properties --election-type unclean --path-to-json-file /tmp/election.json; then break; fi
    done
  fi
  sleep 5
done
clear_refusal
exit 0
