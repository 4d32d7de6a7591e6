# needed_wal START STOP NEXT TIMELINE BYTES prints the WAL files that a restore reads: from the segment START of its backup,
# at least to its STOP, and up to the one before NEXT. BYTES is the size of a segment. It reads the history file of the
# primary's TIMELINE, and fails if the backup is of a branch that the primary has left.
#
# A segment in which a timeline begins is read from that timeline: XLogFileReadAnyTLI in PostgreSQL's xlogrecovery.c.

needed_wal() {
  awk -v start="$1" -v stop="$2" -v pending="$3" -v timeline="$4" -v bytes="$5" '
    function hex(text, value, i) {
      for (i = 1; i <= length(text); i++) value = value * 16 + index("123456789ABCDEF", substr(text, i, 1))
      return value
    }
    function number(name) { return hex(substr(name, 9, 8)) * per_folder + hex(substr(name, 17, 8)) }
    function name_of(segment, i) {
      for (i = 1; i <= count && ends[i] <= segment; i++) continue
      return sprintf("%08X%08X%08X", timelines[i], int(segment / per_folder), segment % per_folder)
    }
    BEGIN { per_folder = 2 ^ 32 / bytes }
    split($2, position, "/") == 2 {
      timelines[++count] = $1
      ends[count] = hex(position[1]) * per_folder + int(hex(position[2]) / bytes)
    }
    END {
      timelines[count + 1] = hex(timeline)
      if (name_of(number(start)) != start || name_of(number(stop)) != stop) exit 1
      for (n = 1; n <= count + 1; n++) if (timelines[n] > hex(substr(start, 1, 8))) printf "%08X.history\n", timelines[n]
      last = number(pending) > number(stop) ? number(pending) - 1 : number(stop)
      for (n = number(start); n <= last; n++) print name_of(n)
    }'
}
