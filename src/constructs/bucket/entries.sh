# Reads the entries of a user's Secret or ConfigMap as editors and PowerShell save them. Needs refuse.sh.

#include ../scripts/library/print-text.sh

# require_entry FILE OPTION exits unless the object that this option of the program names has the entry.
require_entry() {
  if [ -e "$1" ] && [ -n "$(print_text "$1")" ]; then return 0; fi
  entry=${1##*/} option=$2
  refuse entry-missing
  exit 1
}

# print_entry FILE OPTION prints it in one line.
print_entry() { require_entry "$@"; print_text "$1" | tr -d '\n'; }

# Sets `authority` to a file with the CA of CA_FOLDER, or to nothing.
read_authority() {
  authority=''
  if [ -z "${CA_FOLDER:-}" ]; then return 0; fi
  require_entry "$CA_FOLDER/ca.crt" caConfigMapName
  authority=$(mktemp)
  print_text "$CA_FOLDER/ca.crt" > "$authority"
}
