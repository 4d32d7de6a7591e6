#!/bin/sh
# Name: shared/copy-passwords-with-keys.sh
# copy-passwords.sh for connection Secrets with further keys. It is a script of its own, so that the Deployments of
# other programs stay as they are.
#
# /accounts/connection-keys has a line for each such key: SECRET KEY SETTING [VALUE]. `password` and `url` have no value.

#include secrets.sh

further_fields() {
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
