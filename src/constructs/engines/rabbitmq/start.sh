#!/bin/bash
# Starts a server, and databases.sh when it runs.
#
# Nested tuples of Erlang begin with a space between their braces, or Helm would take them for a template.
#
# Variables: POD_NAME, those of the server, and CERTIFICATES with encryption. Values: client_port, tls_port,
# distribution_port, empty_port.

set -euo pipefail
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/may-found.sh
#include ../../toolkit/bootstrap/refuse-other-data.sh
#include ../../toolkit/bootstrap/empty-voter.sh

#include ../../scripts/library/namespace-flag.sh

#include ../../scripts/library/is-open.sh
others=$(sed "s/.*@//; /^$POD_NAME\./d" "$RABBITMQ_CONFIG_FILES/members.conf")

# The server exits if it cannot reach its own epmd by its name: duplicate_node_check in rabbit_prelaunch_dist.erl
#include ../../toolkit/server/own-name.sh
trap 'exit 143' TERM
await_own_name "$POD_HOST"

# Erlang uses one family of addresses: https://www.rabbitmq.com/docs/networking#distribution-ipv6
# The kubelet writes the addresses of the pod into /etc/hosts, the primary one first.
needs_ipv6() {
  if [[ ${RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS:-} = *-proto_dist* ]]; then return 1; fi
  own_address=$(awk -v pod="$POD_NAME" '$NF == pod { print $1; exit }' /etc/hosts)
  [[ $own_address = *:* ]] && ! getent ahostsv4 "$POD_HOST" > /dev/null
}
# The tools read this file, also in hooks and under `kubectl exec`.
set_tool_flags() {
  printf '%s\n' "CTL_ERL_ARGS='$1'" "${ERL_INETRC:+export ERL_INETRC=$ERL_INETRC}" \
    >> "${RABBITMQ_CONF_ENV_FILE:-/etc/rabbitmq/rabbitmq-env.conf}"
}
family=inet plain_flags=
if needs_ipv6; then
  family=inet6 plain_flags='-proto_dist inet6_tcp'
  export ERL_INETRC=/tmp/inetrc
  # The second line is for listeners that name no address, such as those of the HTTP API and the metrics.
  printf '%s\n' '{inet6, true}.' '{tcp, inet6_tcp}.' > "$ERL_INETRC"
  set_tool_flags "$plain_flags"
fi

data=${RABBITMQ_MNESIA_BASE:-$HOME/mnesia}/$RABBITMQ_NODENAME
joining=$HOME/joining features=$data-feature_flags copy=$HOME/feature-flags
# A server opens only the directory with its node name. Bitnami's chart has that directory at the root of the volume.
any_exists "${RABBITMQ_MNESIA_DIR:-$data}" "$joining" "$copy" || refuse_other_data "$HOME" 'msg_stores schema.DAT'

# Repairs the files that the server does not sync, and with which it never starts again if a power cut left them empty.
# A server that has no copy of its feature flags, and has not joined yet, was never ready, and starts anew.
if [ -d "$data" ] && ! grep -qsF '].' "$features"; then
  if [ -s "$copy" ]; then cp "$copy" "$features"; elif [ -e "$joining" ]; then rm -rf "$data" "$features"; fi
fi

# Moves the cookie from the environment into its file. Peer discovery puts a cookie from the environment into the
# arguments of a process (rabbit_peer_discovery.erl). Erlang reads only printable ASCII from the file.
rm -f "$HOME/.erlang.cookie"
if [ "$(printf %s "$RABBITMQ_ERLANG_COOKIE" | LC_ALL=C tr -d ' -~' | wc -c)" = 0 ]; then
  (umask 077; printf %s "$RABBITMQ_ERLANG_COOKIE" > "$HOME/.erlang.cookie")
  unset RABBITMQ_ERLANG_COOKIE
fi

if [ -z "$others" ] && [ ! -d "$data" ]; then may_found || exit 1; fi

# Keeps a server without data from starting while another one with data is away. It has its old name, so
# the queues and the metadata store would count its vote, and two such servers would found a second cluster. The file
# `joining` exists until it has joined, because the server creates its folder before that.
if [ ! -d "$data" ]; then touch "$joining"; sync "$HOME"; fi
if [ -n "$others" ] && [ -e "$joining" ]; then
  # Without arguments, all others are empty.
  have_leader() {
    [ "$#" -gt 0 ] || return 1
    for each; do is_open "$each" "$client_port" || is_open "$each" "$tls_port" || return 1; done
  }
  # In Erlang, because the image has no netcat.
  announce_empty() {
    JOINING=$joining erl +S 1 -noinput -eval '
      {ok, Port} = gen_tcp:listen('"$empty_port"', [{reuseaddr, true}]),
      Line = ["empty ", os:getenv("POD_NAME"), "\n"],
      Answer = fun Again() ->
        case gen_tcp:accept(Port, 1000) of {ok, Peer} -> gen_tcp:send(Peer, Line), gen_tcp:close(Peer); _ -> ok end,
        case filelib:is_file(os:getenv("JOINING")) of true -> Again(); false -> halt() end
      end,
      Answer().'
  }
  await_other_voters /tmp/vote
fi

# Encrypts the connections between servers, and those of the command-line tools:
# https://www.rabbitmq.com/docs/clustering-ssl
#
# A server with encryption cannot talk to one without, so a rolling update could not turn it on. A server that has
# never used it therefore follows the others, until all of them start at once. Then it never falls back.
encrypted=$HOME/encrypts-distribution
others_are_unencrypted() {
  for host in $others; do
    if is_open "$host" "$distribution_port" && rabbitmq-diagnostics --node "rabbit@$host" --timeout 20 ping > /dev/null 2>&1; then return 0; fi
  done
  return 1
}
# A certificate may be valid for clients but not between servers, which could then not reconnect after a restart.
certificate_fits() {
  names=$(openssl x509 -in "$CERTIFICATES/tls.crt" -noout -ext subjectAltName | tr -s ', ' '\n') &&
  grep -qxF -e "DNS:*.${POD_HOST#*.}" -e "DNS:$POD_HOST" <<< "$names" &&
  openssl verify -purpose sslclient -CAfile "$CERTIFICATES/ca.crt" -untrusted "$CERTIFICATES/tls.crt" "$CERTIFICATES/tls.crt" > /dev/null 2>&1
}
flags=
if [ -z "${CERTIFICATES:-}" ]; then
  rm -f "$encrypted"
elif [ ! -e "$encrypted" ] && ! certificate_fits; then
  echo "The traffic between the servers is not encrypted. That takes a certificate of the authority in ca.crt, for the name *.${POD_HOST#*.}, that is not limited to the usage server auth." >&2
elif [ ! -e "$encrypted" ] && others_are_unencrypted; then
  printf '%s\n' >&2 \
    'The traffic between the servers is not encrypted, because the others do not encrypt it yet. To change that:' \
    '1. Remove any whenScaled policy that deletes PVCs. With one, the next step deletes the data.' \
    "2. Stop all servers at once: kubectl $(namespace_flag)scale statefulset/${POD_NAME%-*} --replicas=0" \
    '3. Wait until the pods are gone, and scale the StatefulSet back.'
else
  both="{cacertfile, \"$CERTIFICATES/ca.crt\"}, {certfile, \"$CERTIFICATES/tls.crt\"}, {keyfile, \"$CERTIFICATES/tls.key\"}, {verify, verify_peer}"
  wildcards='{customize_hostname_check, [{match_fun, public_key:pkix_verify_hostname_match_fun(https)}]}'
  echo "[{server, [$both, {fail_if_no_peer_cert, true}]}, {client, [$both, $wildcards]}]." > /tmp/distribution.config
  flags="-proto_dist ${family}_tls -ssl_dist_optfile /tmp/distribution.config"
  set_tool_flags "$flags"
fi
# Erlang looks for changed certificates by itself, by default every two minutes.
export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-ssl ssl_pem_cache_clean 10000 ${flags:-$plain_flags} ${RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS:-}"

# From 4.3 on, quorum queues ignore `raft.wal_max_size_bytes`. Their log would then fill a small volume, and stay after
# the queues are emptied. Earlier releases refuse the new name in rabbitmq.conf, and ignore it as a flag.
#
# Source: `quorum_queue.wal_max_size_bytes` in rabbit.schema of 4.3.6.
log_size=$(sed -nE 's/^(raft|quorum_queue)\.wal_max_size_bytes = //p' "$RABBITMQ_CONFIG_FILE" | tail -n 1)
RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-rabbit quorum_wal_max_size_bytes $log_size $RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"

# Erlang exits only when its sockets have sent all data, so a peer that has lost power keeps a stopped server alive until
# the grace period ends. Erlang 27 can limit that wait: https://www.erlang.org/doc/apps/erts/erl_cmd.html#+zhft
if erl +zhft 10000 -noinput -s erlang halt > /dev/null 2>&1; then
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="+zhft 10000 $RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"
fi

# The HTTP API publishes regardless of alarms (rabbit_mgmt_wm_exchange_publish.erl), and would fill the volumes. This
# Erlang expression starts a process that limits the size of requests during a disk alarm. One that publishes has at
# least 76 bytes. Before 4.2.5 the limit is checked only before a body is read, so it has to be -1.
guard_disk='Usual = application:get_env(rabbitmq_management, max_http_body_size, 10000000),
Release = [element(1, string:to_integer(Part)) || Part <- string:lexemes(rabbit_misc:version(), ".")],
Alarmed = case Release < [4, 2, 5] of true -> -1; false -> 75 end,
Watch = fun Again() ->
  Limit = try [disk || { {resource_limit, disk, _}, _} <- rabbit_alarm:get_alarms()] of [] -> Usual; _ -> Alarmed catch _:_ -> Usual end,
  application:set_env(rabbitmq_management, max_http_body_size, Limit),
  timer:sleep(200),
  Again()
end,
whereis(http_disk_guard) =/= undefined orelse register(http_disk_guard, spawn(Watch))'

# By default, a quorum queue deletes a message after 20 deliveries, such as to a consumer that crashes. This Erlang
# expression lifts the limit in present and future virtual hosts, which rabbitmq.conf cannot: it accepts no negative
# limit. An operator policy applies together with the policy and the arguments of a queue, and a limit in those wins.
keep_messages='Name = <<"keep-messages">>,
Defaults = proplists:get_value(operator, application:get_env(rabbit, default_policies, []), []),
Policy = {Name, [{<<"delivery_limit">>, -1}]},
application:set_env(rabbit, default_policies, [{operator, lists:keystore(Name, 1, Defaults, Policy)}]),
[ok = rabbit_policy:set_op(Host, Name, <<".*">>, [{<<"delivery-limit">>, -1}], 0, <<"all">>, <<"admin">>)
  || Host <- rabbit_vhost:list_names(), rabbit_policy:lookup_op(Host, Name) =:= not_found]'

{
  # Wait for the port first: each run of rabbitmqctl takes CPU time from the starting server.
  until (: < /dev/tcp/localhost/"$distribution_port") 2> /dev/null; do sleep 1; done
  until rabbitmqctl --silent await_startup > /dev/null 2>&1; do sleep 1; done
  if [ -n "$flags" ]; then touch "$encrypted"; fi
  if cp "$features" "$copy.new" && sync -f "$HOME"; then mv "$copy.new" "$copy"; fi
  rm -f "$joining"
  sync "$HOME"
  until output=$(rabbitmqctl --silent eval "$guard_disk, $keep_messages." 2>&1); do
    echo "Cannot set the policy keep-messages, or guard the volume against the HTTP API, and will try again: $output" >&2
    touch /tmp/prepared
    sleep 30
  done
  touch /tmp/prepared
  exec bash "${0%/*}/databases.sh"
} &
# That is a shell script, which passes signals on and reaps orphans.
exec rabbitmq-server
