#!/bin/sh
# Starts the exporter, with the password that exporter-user.sh has made for this pod.
#
# Variables: EXPORTER_PASSWORD_FILE.

trap 'exit 143' TERM
until [ -s "$EXPORTER_PASSWORD_FILE" ]; do sleep 1; done
REDIS_PASSWORD=$(cat "$EXPORTER_PASSWORD_FILE") exec /redis_exporter
