# publish TEXT puts a refusal into an annotation of the pod, unless it is there. The probes are Patroni's own, and print
# no refusal. Needs library.sh, for the variables here and memory.

published_file=$memory/published
publish() {
  if [ "$1" != "$(cat "$published_file" 2> /dev/null)" ] && python3 "$here/member.py" report "$1"; then
    echo "$1" > "$published_file"
  fi
}
