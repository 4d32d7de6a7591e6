# object_data KIND prints KEY BASE64 for each entry in `data` of the JSON on stdin, in any layout. It fails unless that is
# a whole object of this kind, so that no other answer counts as an empty Secret.

# Without escapes, quotes divide the text into strings (even records) and the structure between them (odd records).
object_data() {
  { sed 's/\\./?/g'; echo; } | awk -v wanted="$1" '
    BEGIN { RS = "\"" }
    NR % 2 == 1 {
      is_value = $0 ~ /^[ \t\r\n]*:[ \t\r\n]*$/
      depth += gsub(/[[{]/, "") - gsub(/[]}]/, "")
      next
    }
    !is_value { key[depth] = $0; next }
    depth == 1 && key[1] == "kind" { kind = $0 }
    key[1] == "data" {
      if (depth != 2 || $0 !~ "^[A-Za-z0-9+/=]*$") is_odd = 1
      else if ($0 != "") print key[2], $0
    }
    END { exit is_odd || depth != 0 || kind != wanted }'
}

# value_of DATA KEY
value_of() { printf '%s\n' "$1" | awk -v key="$2" '$1 == key { print $2 }'; }
