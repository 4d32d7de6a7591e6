/** The scripts that take the data of Bitnami's Redis or Valkey to the official image, and back. */
import { kubectlIn, shellWord } from '../../../advice/kubectl';
import type { ChartWorkload } from '../../release/chart-workload';
import { IN_THE_LABEL } from '../shared/same-server';

/** The old servers, as scripts in their containers see them. */
export interface OldServers {
  /** `REDIS` or `VALKEY`. */
  readonly prefix: string;
  /** The version of the new image, such as `7.2` or `7.2.4`. */
  readonly version: string;
  readonly port: string;
  readonly data: string;
  readonly isAppendOnly: boolean;
  /** Present if Sentinels watch the servers. */
  readonly sentinel?: { readonly name: string; readonly port: string };
}

/** The file on the first claim with the number of keys without an expiry time, for each database. */
const MARK = 'keys-when-stopped';

const COUNT = String.raw`awk -F '[:=,]' '/^db/ && $3 > $5 { print $1, $3 - $5 }'`;

/** Runs the client in an old or a new pod. Arguments: the old port, the new port, and a command. */
const client = (prefix: string): string => String.raw`cli=$(command -v valkey-cli || command -v redis-cli)
if [ -d /opt/bitnami ]; then
  port=$1 password=$(printenv ${prefix}_PASSWORD || cat "$(printenv ${prefix}_PASSWORD_FILE)" 2> /dev/null)
  tls=${'$'}{${prefix}_TLS_CERT_FILE:+--tls --insecure --cert $${prefix}_TLS_CERT_FILE --key $${prefix}_TLS_KEY_FILE}
else
  port=$2 password=$(printf %s "$PASSWORD") tls=${'$'}{CERTIFICATES:+--tls --insecure}
fi
shift 2
if [ -n "$password" ]; then export REDISCLI_AUTH="$password" VALKEYCLI_AUTH="$password"; fi
exec "$cli" --raw -h 127.0.0.1 -p "$port" $tls "$@"`;

const library = (server: ChartWorkload, { prefix, port }: OldServers): string => String.raw`set -eu
fail() { echo "$*" >&2; exit 1; }
client=${shellWord(client(prefix))}
at() { pod=$1; shift; ${kubectlIn(
  server,
  `exec "$pod" -c ${prefix.toLowerCase()} -- sh -c` + ' "$client" client "$@"',
)} | tr -d '\r'; }
ask() { pod=$1; shift; at "$pod" ${shellWord(port)} 6379 "$@"; }
must() { answer=$(ask "$@"); [ "$answer" = OK ] || fail "$*: $answer"; }
field() { ask "$1" info "$2" | sed -n "s/^$3://p"; }`;

export const checkScript = (server: ChartWorkload, old: OldServers, hasModules: boolean): string =>
  String.raw`${library(server, old)}
pod=${shellWord(server.pods[0])}
[ "$(ask "$pod" ping)" = PONG ] || fail "$pod does not accept the password of the Secret."
running=$(field "$pod" server ${old.prefix.toLowerCase()}_version)
case $running in ${old.version} | ${old.version}.*) ;; *)
  fail "The server has version $running, not ${old.version}. Write that ${IN_THE_LABEL}, and run adopt again."
esac
[ "$(field "$pod" persistence aof_enabled)" = ${old.isAppendOnly ? 1 : 0} ] ||
  fail 'appendonly is not as in the input, so the new server would load another file.'
if ask "$pod" info persistence | grep -q '_status:err'; then fail "$pod cannot write its data to the volume."; fi
${
  hasModules
    ? ''
    : String.raw`if ask "$pod" info modules | grep -vE 'name=(vectorset|lua),' | grep '^module:'; then
  fail 'The new servers would not load these modules.'
fi
`
}[ "$(ask "$pod" acl users | grep -cvx default)" = 0 ] ||
  fail 'There are other users than default, which the new servers would not have.' \
    'All other checks have passed: declare the users with addDatabase, and go on.'
echo 'The official image can take these data.'
`;

/**
 * Makes all claims equal, and complete. A paused server answers no write until it stops, or for an hour if the step is
 * given up. Pods that are not ready are left out: they copy the first one when they start. With an argument, it
 * also passes if none is ready: the rollback has to work from servers that do not start.
 */
export const stopScript = (server: ChartWorkload, old: OldServers): string => String.raw`${library(server, old)}
first=${shellWord(server.pods[0])}
ready= waiting=
for pod in ${server.pods.map(shellWord).join(' ')}; do
  state=$(${kubectlIn(
    server,
    'get pod "$pod" --ignore-not-found -o' +
      ' \'jsonpath={.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}\'',
  )})
  case $state in True) ready="$ready $pod" ;; False) waiting=$pod ;; esac
done
if [ -z "$ready" ] && [ -n "$waiting" ] && [ "$#" = 0 ]; then
  fail "$waiting is not ready, so its latest writes cannot be saved. Wait for it."
fi
if [ -z "$ready" ]; then echo 'No server is ready, so the files stay as they are.'; exit 0; fi
case "$ready " in " $first "*) ;; *) fail "$first is not ready, and it will be the primary. Wait for it." ;; esac
primary=$(for each in $ready; do if [ "$(field "$each" replication role)" = master ]; then echo "$each"; fi; done)
[ "$(echo "$primary" | wc -w)" -eq 1 ] || fail "There has to be one primary, and there are: $primary"
${
  old.sentinel
    ? `# Otherwise a Sentinel would open another primary while the pods stop.
for each in $ready; do
  answer=$(at "$each" ${shellWord(old.sentinel.port)} 26379 sentinel remove ${shellWord(old.sentinel.name)})
  case $answer in OK | *'No such master'*) ;; *) fail "The Sentinel of $each answers: $answer" ;; esac
done
`
    : ''
}must "$primary" client pause 3600000 write
offset=$(field "$primary" replication master_repl_offset)
for each in $ready; do
  if [ "$each" != "$primary" ]; then
    until [ "$(field "$each" replication master_repl_offset)" -ge "$offset" ]; do echo "$each is behind."; sleep 1; done
  fi${
    old.isAppendOnly
      ? ''
      : String.raw`
  while [ "$(field "$each" persistence rdb_bgsave_in_progress)" = 1 ]; do sleep 1; done
  must "$each" save`
  }
done
keys=$(ask "$primary" info keyspace)
case $keys in *Keyspace*) ;; *) fail "$primary does not tell its keys." ;; esac
echo "$keys" | ${COUNT} | ${kubectlIn(
  server,
  `exec -i "$first" -c ${old.prefix.toLowerCase()} -- sh -c` +
    ` ${shellWord(`cd ${shellWord(old.data)} 2> /dev/null || cd /data; cat > ${MARK}`)}`,
)}
echo "Writes have stopped at offset $offset."
`;

/**
 * The hooks of the chart wait 20 seconds for a failover that no longer comes. A pod that terminates is not restarted.
 */
export const hurryScript = (server: ChartWorkload, old: OldServers, sentinelPort: string): string =>
  String.raw`${library(server, old)}
for each in ${server.pods.map(shellWord).join(' ')}; do
  until state=$(${kubectlIn(
    server,
    'get pod "$each" --ignore-not-found -o \'jsonpath=at' + " {.metadata.deletionTimestamp}'",
  )}) && [ "$state" != 'at ' ]; do sleep 1; done
  if [ -n "$state" ]; then
    { at "$each" ${shellWord(sentinelPort)} 26379 shutdown; ask "$each" shutdown; } > /dev/null 2>&1 &
  fi
done
wait
`;

/** The files of the construct. server.conf has the password. */
const OWN_FILES = 'rm -f primary empty closed history first-epoch server.conf sentinel.conf';

/**
 * @param configuration lines that decide which files the server loads, and how
 * @param primary the host name of the first server
 */
export const moveScript = (configuration: readonly string[], primary: string, user: number): string =>
  String.raw`cd /volume
if [ -e ${MARK} ] && [ "$ORDINAL" = 0 ]; then
  ask() { "$(command -v valkey-cli || command -v redis-cli)" -s /tmp/socket --raw "$@"; }
  printf '%s\n' ${configuration.map(shellWord).join(' ')} \
    'dir /volume' 'port 0' 'unixsocket /tmp/socket' 'loglevel warning' > /tmp/server.conf
  "$(command -v valkey-server || command -v redis-server)" /tmp/server.conf --save '' &
  until [ "$(ask ping 2> /dev/null)" = PONG ]; do kill -0 "$!"; sleep 0.2; done
  ask info keyspace | ${COUNT} > /tmp/keys
  kill "$!"
  wait
  if [ "$(cat /tmp/keys)" != "$(cat ${MARK})" ]; then
    echo "The new server loads these keys: $(cat /tmp/keys). The old one had: $(cat ${MARK}). Roll back." >&2
    exit 1
  fi
  echo "The new server loads as many keys without an expiry time as the old one had: $(xargs < /tmp/keys)"
elif [ "$ORDINAL" = 0 ]; then
  echo 'The keys were not counted now: either that is done, or no server was ready when the set was deleted.'
fi
${OWN_FILES} ${MARK}
echo ${shellWord(primary)} > primary
chown -R ${user}:${user} .
sync -f .`;

/** @param owner such as `1001:1001` */
export const moveBackScript = (owner: string): string => `cd /volume
${OWN_FILES} ${MARK}
chown -R ${owner} .
sync -f .`;
