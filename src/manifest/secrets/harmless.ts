/** Recognizes the texts that are no secret by their form or by their words. */

/** Nothing longer is harmless. */
const MAX_LENGTH = 64;

const UNIT = /^(?:[kmgtpe]i?b?|b|%|[nu]?s|ms|sec|min|h|d|w|y)?$/i;
const DURATION = /^(?:\d{1,3}(?:ms|[smhd])){2,4}$/;
const HEAP = /^(?:-Xm[sx]\d{1,6}[kmg] ?){1,2}$/i;
const VERSION = /^v?\d{1,4}(?:\.\d{1,4}){0,3}$/;
const SCHEDULE = /^(?:[\d*?/,-]{1,20} ){4,5}[\d*?/,-]{1,20}$|^@(?:hourly|daily|weekly|monthly|yearly)$/;

/** Switches, levels, the modes of servers, the paths of probes, and the usual programs. No word is a usual password. */
const WORDS = new Set(
  `true false yes no on off enabled disabled enable disable none null nil always never auto all any only need
  trace debug verbose info notice log warn warning error fatal panic critical json text plain console stdout stderr
  production prod staging development dev utc utf8 utf8mb4 utf
  everysec noeviction allkeys volatile lru lfu random ttl minimal replica logical local remote write read apply row mixed
  statement periodic batch group sync async fsync fdatasync strict full fast smart immediate majority quorum
  standalone replication cluster single node primary secondary required preferred optional require prefer allow verify ca
  gzip zstd lz4 snappy delete compact tcp udp http https tls ssl
  health healthz healthcheck ready readyz readiness live livez liveness alive startup started ping status metrics
  actuator api minio green yellow red linearizable serializable nospace slow
  sh bash bin usr env sleep infinity node npm npx python java run start serve server migrate up
  mysqladmin mariadb-admin pg_isready psql redis-cli valkey-cli mongosh etcdctl nodetool rabbitmqctl rabbitmq-diagnostics
  curl wget`.split(/\s+/),
);

/** A long number is a size or a time only if it is round. */
function isAmount(text: string): boolean {
  const [, whole, unit] = /^[-+]?(\d{1,19})(?:\.\d{1,4})? ?([a-z%]{0,3})$/i.exec(text) ?? [];
  if (whole === undefined || !UNIT.test(unit)) return false;
  return whole.length <= 5 || BigInt(whole) % 1000n === 0n || BigInt(whole) % 1024n === 0n;
}

const isKnownWord = (word: string): boolean => word === '' || WORDS.has(word) || /^v?\d$/.test(word);

/** A number, a quantity, a duration, a version, a schedule, or known words such as `allkeys-lru` and `/health/ready`. */
export function isHarmless(text: string): boolean {
  if (text.length > MAX_LENGTH) return false;
  if (WORDS.has(text) || isAmount(text) || [DURATION, HEAP, VERSION, SCHEDULE].some((form) => form.test(text)))
    return true;
  const words = text.toLowerCase().split(/[-_./, *]/);
  return words.every(isKnownWord) && words.filter((word) => /^\d$/.test(word)).length < 4;
}
