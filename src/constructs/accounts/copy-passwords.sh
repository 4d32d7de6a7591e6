#!/bin/sh
# Name: shared/copy-passwords.sh
# Copies all passwords into the Secret that the servers mount, generates the missing ones, and writes the Secret of each
# login once check-logins.sh has found that it works. /logins/ready exists while all of that is done.
#
# /accounts/sources has a line for each password: KEY TARGET FIELD [USER [SOURCE SOURCE_FIELD]]. KEY is its key in the
# Secret of the servers. TARGET is the Secret for its users, and has it in FIELD. SOURCE is the user's Secret, or
# the Secret of the database which this one follows. A password of the servers then has `-` as its USER.
# Without a source, the first of these counts: the target, the copy for the servers, a new password. So one lost Secret
# is restored from the other. Neither ever loses a key. The keys known-logins and has-ca of the Secret of the servers are
# no passwords: see known-logins.sh and issue-certificate.sh.
#
# /accounts/connection-secrets has a line for each Secret that also gets an address, if there is one:
# NAME USER HOST PORT DATABASE URL_START URL_END. The password stands between the last two.
# /accounts/connection-keys has a line for each further key of such a Secret, if there is one: SECRET KEY SETTING [VALUE].
# The settings `password` and `url` have no value.
#
# Passwords stay in base64, and never are arguments of a program, because arguments show in the process list.
#
# Variables: SECRET (that of the servers), POOLER_SECRET (empty without a pooler), LABELS (JSON), UNCHECKED (if nothing
# tries the logins). Values: token_folder (also has the password of each SOURCE, as the file KEY).

#include secrets.sh

further_fields() {
  if [ ! -e /accounts/connection-keys ]; then return 0; fi
  while IFS=$tab read -r holder name setting text; do
    case $holder,$setting in
      "$secret,password") echo "$name $value" ;;
      "$secret,url") text_field "$name" "$url" ;;
      "$secret",*) text_field "$name" "$text" ;;
    esac
  done < /accounts/connection-keys
}

# Writes the connection Secrets of `user`, whose login has the `fields`.
write_connection_secrets() {
  if [ ! -e /accounts/connection-secrets ]; then return 0; fi
  while IFS=$tab read -r secret login server port database url_start url_end; do
    if [ "$login" != "$user" ]; then continue; fi
    data=$(read_secret "$secret")
    if [ -n "$data" ] && ! grep -q "passwords-of\": *\"${SECRET%-accounts*}\"" /logins/answer; then
      refuse connection-secret-taken
      pending=yes is_refused=yes
      continue
    fi
    url=$url_start$(encode_for "$url_start" "$url_end" < "/logins/$key")$url_end
    further=$(further_fields)
    write_secret "$secret" "$data" "$fields" "$(text_field host "$server")" "$(text_field port "$port")" \
      "$(text_field dbname "$database")" "$(text_field uri "$url")" "$further"
  done < /accounts/connection-secrets
}

#include copy-rounds.sh
