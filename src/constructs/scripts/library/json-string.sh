# json_string TEXT prints the text as JSON, with quotes and escapes. It needs bash.

json_string() {
  text=${1//\\/\\\\}
  text=${text//\"/\\\"}
  for code in {1..31}; do
    printf -v escaped '\\u%04x' "$code"
    printf -v character %b "\\x${escaped: -2}"
    text=${text//"$character"/$escaped}
  done
  printf '"%s"' "$text"
}
