# Keeps the declared accounts in a file that nats.conf includes. Values: data_folder, accounts_file.

#include ../../toolkit/logins/accounts.sh

# Prints its input as a string of the configuration, in which no byte has a meaning.
quoted() { printf '"%s"' "$(od -An -v -tx1 | tr -d ' \n' | sed 's/../\\x&/g')"; }

users_of() {
  declared login | while IFS=$tab read -r user _ key; do
    if [ ! -s "/accounts/$key" ] || ! declared grant | cut -f 1,2 | grep -qxFe "$user$tab$1"; then continue; fi
    printf '    { user: %s, password: %s }\n' "$(printf %s "$user" | quoted)" "$(quoted < "/accounts/$key")"
  done
}

# An account with streams on this volume stays without its declaration: the server would not become healthy without it.
account_names() {
  declared database | cut -f 1
  for folder in "$data_folder"/jetstream/jetstream/*/streams/*; do
    if [ -d "$folder" ]; then basename "${folder%/streams/*}"; fi
  done
}

# Succeeds if the file has changed.
write_accounts() {
  echo '# The declared accounts.' > "$accounts_file.new"
  account_names | sort -u | grep -vx -e APPLICATIONS -e SYSTEM | while IFS= read -r account; do
    printf '"%s" {\n  jetstream: enabled\n  users: [\n%s\n  ]\n}\n' "$account" "$(users_of "$account")"
  done >> "$accounts_file.new"
  if cmp -s "$accounts_file.new" "$accounts_file"; then return 1; fi
  mv "$accounts_file.new" "$accounts_file"
}
