# set_aside NAME keeps the present files of the server in a folder of that name, before a full copy replaces them. Hard
# links need no time, and no space until then.

set_aside() {
  aside=$DATA/set-aside/$1
  if [ -d "$aside" ]; then return 0; fi
  rm -rf "$aside.new"
  mkdir -p "$aside.new" || return
  for entry in "$DATA"/*; do
    case ${entry##*/} in set-aside | lost+found | *.conf) continue ;; esac
    cp -al "$entry" "$aside.new" 2> /dev/null || cp -a "$entry" "$aside.new" || return
  done
  mv "$aside.new" "$aside" && sync -f "$aside" || return
  echo "This server may have writes that the primary lacks. Its files stay in $aside until you delete them."
}
