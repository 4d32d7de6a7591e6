#!/bin/sh
# Name: shared/record-migration.sh
# Runs after a migration has succeeded. Writes the key for which the new pods of the application wait. It never gives
# up, because a new pod of the Job would repeat the migration.
#
# Variables: CONFIG_MAP, KEY, SET (the name of the StatefulSet). Values: token_folder.

set -eu
trap 'exit 143' TERM INT
#include ../scripts/library/kubernetes-api.sh

patch() { api "configmaps/$CONFIG_MAP$1" --request PATCH --header "Content-Type: $2" --data "$3" > /dev/null; }

# Server-side apply creates the ConfigMap: unlike a POST, a Role can allow that for one name. The key is merged, so
# that those of earlier images stay, and their pods can still start.
labels='{"app.kubernetes.io/part-of":"'$SET'"}'
empty='{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"'$CONFIG_MAP'","labels":'$labels'}}'
until patch '?fieldManager=cdk8s-stateful' application/apply-patch+yaml "$empty" &&
  patch '' application/merge-patch+json '{"data":{"'"$KEY"'":"'"$(date -u +%Y-%m-%dT%H:%M:%SZ)"'"}}'; do
  echo "Cannot write the ConfigMap $CONFIG_MAP. Apply its Role, and let this pod reach the API server." >&2
  sleep 5 & wait "$!"
done
echo "The migration is complete. Wrote the key $KEY of the ConfigMap $CONFIG_MAP."
