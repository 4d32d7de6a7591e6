#!/bin/bash
# Runs in a pod of the cluster: bash -s check | inventory | member
# Values: data, the folder with the data of all node names.
set -eo pipefail
#include ../shared/same-server.sh

ask() { rabbitmqctl --silent "$@" < /dev/null; }

check() {
  running=$(ask eval 'rabbit_misc:version().' | tr -d '"')
  require_same_server "$running"
  node=$(ask eval 'atom_to_list(node()).' | tr -d '"')
  folder=$(ask eval 'mnesia:system_info(directory).' | tr -d '"')
  if [ "$(realpath "$folder")" != "$(realpath "$data")/$node" ] ||
    [ ! -e "$data/$node-feature_flags" ]; then
    fail "The data of $node are in $folder, not in $data, or its feature flags are not there."
  fi
}

inventory() {
  ask eval 'Queues = [amqqueue:get_name(Each) || Each <- rabbit_amqqueue:list(), amqqueue:is_durable(Each)],
    Flags = maps:keys(rabbit_feature_flags:list(enabled)),
    [lists:sort(Each) || Each <- [rabbit_nodes:all_running(),
      rabbit_plugins:active(), Flags, rabbit_auth_backend_internal:list_users(), Queues]].'
}

member() { ask await_startup; }

"$1"
