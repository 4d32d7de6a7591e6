# set_aside NAME keeps the present files of the server in a folder of that name, before a full copy replaces them. Hard
# links need no time, and no space until then.
# Also uses the variable DATA.

set_aside() {
  aside=$DATA/set-aside/$1
  if [ -d "$aside" ]; then return 0; fi
  mkdir -p "$DATA/set-aside" && unfinished=$(mktemp -d "$aside.XXXXXX") || return
  for entry in "$DATA"/*; do
    case ${entry##*/} in set-aside | lost+found | *.conf) continue ;; esac
    cp -al "$entry" "$unfinished" 2> /dev/null || cp -a "$entry" "$unfinished" || {
      rm -rf "$unfinished"
      return 1
    }
  done
  mv "$unfinished" "$aside" && sync -f "$aside" || return
  echo "This server may have writes that the primary lacks. Its files stay in $aside until you delete them."
}
