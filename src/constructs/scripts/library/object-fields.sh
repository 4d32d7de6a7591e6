# object_fields prints PATH VALUE for each string and whole number in the JSON on stdin, in any layout. A path has dots
# between its keys, and no indexes. See object-data.sh for the records.

object_fields() {
  { sed 's/\\./?/g'; echo; } | awk '
    function print_field(value,  path, level) {
      for (level = 1; level <= depth; level++) path = path "." key[level]
      print substr(path, 2), value
    }
    BEGIN { RS = "\"" }
    NR % 2 == 1 {
      gsub(/[ \t\r\n]/, "")
      is_value = $0 == ":"
      if (match($0, /^:[0-9]+/)) print_field(substr($0, 2, RLENGTH - 1))
      depth += gsub(/[{]/, "") - gsub(/[}]/, "")
      next
    }
    is_value { print_field($0); next }
    { key[depth] = $0 }'
}
