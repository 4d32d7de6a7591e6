# The loop of copy-passwords.sh. The including script defines write_connection_secrets.
#
# Uses the variables SECRET, tab and token_folder, and the functions api, clear_refusal, encode, random_password,
# read_copies, read_secret, read_source, refuse, text_field, url_encode, value_of and write_secret.

#include issue-certificate.sh
#include known-logins.sh

copy_passwords() {
  : > /logins/read
  copies=$(read_copies "$SECRET")
  changes='' logins='' pending=''
  if [ -n "${CA_SECRET:-}" ]; then
    # A CA that is lost together with its certificate must not count as a new database. Nor does it stop the passwords.
    issue_certificate "$(value_of "$copies" has-ca)" &
    if wait "$!"; then changes=$(text_field has-ca yes); else pending=yes; fi
  fi
  while IFS=$tab read -r key target field user source source_field; do
    user=${user#-}
    if [ -n "$source" ]; then data=$(read_source "$source" "$source_field" "$key"); else data=$(read_secret "$target"); fi
    value=$(value_of "$data" "${source_field:-$field}")
    if [ -z "$value" ] && [ -n "$source" ]; then
      refuse password-missing
      pending=yes
    fi
    if [ -z "$value" ]; then value=$(value_of "$copies" "$key"); fi
    if [ -z "$value$source" ]; then value=$(random_password | encode); fi
    changes=$(printf '%s\n' "$changes" "$key $value")
    if [ -n "$user" ]; then logins=$(printf '%s\n' "$logins" "$key $value" "$(text_field "user.$key" "$user")"); fi
  done < /accounts/sources
  # Each change of this Secret makes the servers apply the accounts. That repairs a login which was changed by hand.
  if [ -s /logins/refused-at ]; then changes=$(printf '%s\n' "$changes" "refused-at $(encode < /logins/refused-at)"); fi
  known=$(update_known_logins "$(value_of "$copies" known-logins | base64 -d)")
  write_secret "$SECRET" "$copies" "$changes" "$(text_field known-logins "$known")" "$copies"
  is_refused=$pending
  # The pooler has to forget a revoked login, so its Secret keeps no other keys.
  if [ -n "${POOLER_SECRET:-}" ]; then
    data=$(read_copies "$POOLER_SECRET")
    write_secret "$POOLER_SECRET" "$data" "$logins"
  fi

  while IFS=$tab read -r key target field user source _; do
    user=${user#-} value=$(value_of "$changes" "$key")
    if [ -z "$value" ]; then continue; fi
    if [ -n "$user" ]; then
      printf %s "$value" | base64 -d > /logins/new
      mv /logins/new "/logins/$key"
      if [ -z "${UNCHECKED:-}" ] && ! cmp -s "/logins/$key" "/logins/works/$key"; then pending=yes; continue; fi
      fields=$(printf '%s\n' "$field $value" "$(text_field username "$user")" \
        "password-urlencoded $(url_encode < "/logins/$key" | encode)")
    else
      fields=$(printf '%s\n' "$changes" | sed -n 's/^admin\.//p')
    fi
    data=$(read_secret "$target")
    # Somebody may have changed the password since it was read.
    if [ -z "$source" ]; then
      case $(value_of "$data" "$field") in '' | "$value") ;; *) pending=yes; continue ;; esac
    fi
    write_secret "$target" "$data" "$fields" "$data"
    write_connection_secrets
  done < /accounts/sources
  if [ -z "$is_refused" ]; then clear_refusal; fi
  [ -z "$pending" ]
}

# watch_secrets NAME,NAME... prints each of these Secrets, then each change, and `ended` when a watch ends. A Role with
# names allows only a watch for each name. curl runs at most 300 transfers at once, so more Secrets are polled.
# Without resourceVersion=0, the API server ends a watch of Secrets at rest with "Too large resource version".
watch_secrets() {
  if [ "$(echo "$1" | tr , '\n' | wc -l)" -le 300 ]; then
    api "secrets?watch=true&resourceVersion=0&timeoutSeconds=600&fieldSelector=metadata.name%3D{$1}" \
      --parallel --parallel-max 300 --fail-early --no-buffer --no-progress-meter --max-time 620 --keepalive-time 2 \
      --write-out '%{stderr}\nended\n' || true
  fi
  printf '\nended\n'
}

# A round runs when a watch or a file has news, and until it succeeds. Watches begin at most every 15 seconds, each time
# with a round, so the Secrets are polled where watches fail.
copied='' names='' watched='' age=15
while true; do
  if [ -n "$names" ] && [ "$age" -ge 15 ] && { [ "$names" != "$watched" ] || grep -qsx ended /logins/events; }; then
    rm -f /logins/events
    watch_secrets "$names" >> /logins/events 2>&1 &
    copied='' watched=$names age=0
  fi
  present=$({
    renewal_period
    cat /logins/events /logins/refused-at /accounts/sources /accounts/declared /accounts/certificate-names "$token_folder"/login.*
  } 2> /dev/null | cksum)
  if [ "$present" != "$copied" ]; then
    # In the background, so that `set -e` holds within it.
    copy_passwords &
    if wait "$!"; then
      touch /logins/ready
      copied=$present names=$(sort -u /logins/read | paste -s -d , -)
    else
      rm -f /logins/ready
      copied=''
    fi
  fi
  sleep 3 & wait "$!"
  age=$((age + 3))
done
