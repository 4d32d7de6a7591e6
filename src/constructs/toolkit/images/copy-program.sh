# copy_program FILE copies a program with its libraries to `system` in the folder, and its loader beside that. The loader
# gets the name of the program, because a process has the name of the file that it starts from.
#
# Uses the variable copy_folder.

copy_program() {
  # The container may run again in the same pod.
  rm -rf "${copy_folder:?}"/*
  mkdir "$copy_folder/bin" "$copy_folder/system"
  listing=$(LD_TRACE_LOADED_OBJECTS=1 "$1")
  echo "$listing" | sed -n 's|.* => \(/[^ ]*\) .*|\1|p' | while read -r library; do cp -L "$library" "$copy_folder/system"; done
  cp -L "$1" "$copy_folder/system"
  cp -L "$(echo "$listing" | sed -n 's|^[[:space:]]*\(/[^ ]*\) .*|\1|p')" "$copy_folder/${1##*/}"
}
