# keep_entries_applied gives each application its login, from the declared accounts, whenever they change. It needs
# bash. An entry is one user with one database.
#
# The engine defines what granted.sh needs, and these functions, each of which fails if it has to be called again:
#   apply_entries  applies all entries. A password that has not arrived is empty
#   revoke_login   lets the password of `user` no longer work

#include accounts.sh
#include granted.sh

load_declared_entries() {
  local login key grantee database secret
  DATABASES=0
  while IFS=$tab read -r login _ key; do
    secret=$(password_of "$key" && echo .) || true
    while IFS=$tab read -r grantee database _; do
      if [ "$grantee" != "$login" ]; then continue; fi
      DATABASES=$((DATABASES + 1))
      printf -v "DATABASE_${DATABASES}_NAME" %s "$database"
      printf -v "DATABASE_${DATABASES}_USER" %s "$login"
      printf -v "DATABASE_${DATABASES}_PASSWORD" %s "${secret%.}"
    done < <(declared grant)
  done < <(declared login)
}

apply_declared_entries() {
  load_declared_entries
  if [ "$DATABASES" = 0 ] && [ -z "$(locked_users)" ]; then return 0; fi
  apply_entries || return
  while IFS=$tab read -r user; do revoke_login < /dev/null || return; done < <(locked_users)
}

keep_entries_applied() { watch_accounts true apply_declared_entries; }
