# Records on the volume which entries of `databases` have got their privileges, so that no later start undoes a
# revocation. Without the file, as after releases up to 1.3.0 or on a new volume, all entries that exist have got them.
#
# Variables: granted_file, and those of `databaseVariables`. Functions: `entry_state` prints `present` if the server has
# the user and the database of the chosen entry, or `absent`, and fails if it cannot tell. `entry_key` prints its
# declaration on one line.
# Also uses the variable DATABASES.

#include ../../scripts/library/save.sh

# choose_entry NUMBER sets `number`, `name`, `user` and `password`.
choose_entry() {
  number=$1 name="DATABASE_$1_NAME" user="DATABASE_$1_USER" password="DATABASE_$1_PASSWORD"
  name=${!name} user=${!user} password=${!password}
}

is_granted() { grep -qsxFe "$(entry_key)" "$granted_file"; }
note_granted() { is_granted || { cat "$granted_file"; entry_key; } | save "$granted_file"; }

# Keeps the entries that are still declared and present. It has to succeed before anything is created.
review_granted() {
  local kept='' state each
  for each in $(seq "$DATABASES"); do
    choose_entry "$each"
    if [ -e "$granted_file" ] && ! is_granted; then continue; fi
    state=$(entry_state) || return
    if [ "$state" != present ]; then continue; fi
    is_granted || echo "The user $user is older than the record of its access to $name, and gets no further privilege there."
    kept=$kept$(entry_key)$'\n'
  done
  printf %s "$kept" | save "$granted_file"
}
