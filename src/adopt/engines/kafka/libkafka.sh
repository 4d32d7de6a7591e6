#!/bin/bash
# Takes the place of Bitnami's library in the init container of the chart, with the functions that it calls.
# In a properties file, the last line with a key counts.
error() { echo "$*" >&2; }
warn() { error "$@"; }
is_boolean_yes() { [[ $1 =~ ^(1|yes|true)$ ]]; }
retry_while() { for _ in {1..12}; do if $1; then return; fi; sleep 5; done; return 1; }
replace_in_file() { content=$(< "$1"); printf '%s\n' "${content//"$2"/"$3"}" > "$1"; }
kafka_server_conf_set() { printf '\n%s=%s\n' "$1" "$2" >> "$KAFKA_CONF_FILE"; }
