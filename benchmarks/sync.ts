/**
 * The throughput of the examples of Valkey and Kafka on real nodes, with their defaults and with the line of their page
 * that chooses speed. The same servers take both in alternating rounds. Arguments: the engines, by default both.
 */
import { loadavg } from 'os';
import { grouped, median, table } from './table';
import { KAFKA } from '../test/engines/kafka/target';
import { endedAfter } from '../test/engines/shared/drill';
import { chooseSpeed } from '../test/engines/shared/speed';
import { valkeyCommand } from '../test/engines/valkey/sentinel';
import { VALKEY } from '../test/engines/valkey/target';
import { Fixture, Target } from '../test/fixture/fixture';
import { hostOf } from '../test/fixture/target';

const ROUNDS = 3;
const MODES = ['default', 'speed'] as const;
type Mode = (typeof MODES)[number];

interface Contest {
  readonly target: Target;
  /** Returns a function for each load, which measures its writes a second. */
  readonly prepare: (database: Fixture) => Promise<{ [load: string]: (mode: Mode) => Promise<number> }>;
}

async function asApplication(database: Fixture, command: string): Promise<string> {
  const { status, stdout, stderr } = await database.asApplication(command, 300);
  if (status !== 0) throw new Error(`${command} has failed: ${stderr}${stdout}`);
  return stdout;
}

function rateIn(output: string, pattern: RegExp): number {
  const rate = Number([...output.matchAll(pattern)].at(-1)?.[1]);
  if (!(rate > 0)) throw new Error(`The tool has printed no rate: ${output}`);
  return rate;
}

/** The clients write to the primary itself, so the proxy does not hide a part of the difference. */
async function prepareValkey(database: Fixture): ReturnType<Contest['prepare']> {
  const [primary] = await database.roles();
  const usual = (await database.ask(primary, valkeyCommand('config get appendfsync'))).split('\n')[1];
  const values = { default: usual, speed: chooseSpeed('valkey').configuration.appendfsync };
  const load = (options: string) => async (mode: Mode) => {
    for (const pod of database.pods)
      await database.ask(pod, `${valkeyCommand(`config set appendfsync ${values[mode]}`)} | grep -x OK`);
    const login = `-h ${hostOf(primary)} --user "$REDIS_USERNAME" -a "$REDIS_PASSWORD"`;
    const output = await asApplication(database, `valkey-benchmark ${login} --csv -t set -d 100 -r 10000 ${options}`);
    return rateIn(output, /^"SET","([\d.]+)"/gm);
  };
  return {
    '1 connection': load('-c 1 -n 3000'),
    '50 connections': load('-c 50 -n 50000'),
    '50 connections, 16 in a pipeline': load('-c 50 -P 16 -n 300000'),
  };
}

const KAFKA_LOGIN = `printf '%s\\n' "bootstrap.servers=$KAFKA_BOOTSTRAP_SERVERS" "security.protocol=$KAFKA_SECURITY_PROTOCOL" \
  "sasl.mechanism=$KAFKA_SASL_MECHANISM" ssl.truststore.type=PEM "ssl.truststore.location=$KAFKA_CA_FILE" \
  "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
  username=\\"$KAFKA_SASL_USERNAME\\" password=\\"$KAFKA_SASL_PASSWORD\\";" > /tmp/client`;

/** A topic's `flush.messages` replaces the brokers' `log.flush.interval.messages`, so each mode has a topic. */
async function prepareKafka(database: Fixture): ReturnType<Contest['prepare']> {
  const interval = chooseSpeed('kafka').configuration['log.flush.interval.messages'];
  const topic = (mode: Mode) => `--command-config /tmp/client --topic "\${KAFKA_PREFIX}${mode}"`;
  for (const mode of MODES) {
    const create = `/opt/kafka/bin/kafka-topics.sh --bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS" ${topic(mode)} --create`;
    const options = `--if-not-exists --partitions 3${mode === 'speed' ? ` --config flush.messages=${interval}` : ''}`;
    const attempt = () => database.asApplication(`${KAFKA_LOGIN}; ${create} ${options}`, 120);
    await database.cluster.untilSucceeds(`the topic ${mode} exists`, attempt);
  }
  const load = (records: number, batch: number) => async (mode: Mode) => {
    const tool =
      "java -Xmx256m -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' org.apache.kafka.tools.ProducerPerformance";
    const options = `--num-records ${records} --record-size 1000 --throughput -1 --command-property batch.size=${batch}`;
    return rateIn(await asApplication(database, `${tool} ${topic(mode)} ${options}`), /([\d.]+) records\/sec/g);
  };
  return { 'batches of 16 KiB, the default': load(30_000, 16_384), 'batches of 256 KiB': load(60_000, 262_144) };
}

const CONTESTS: { readonly [engine: string]: Contest } = {
  valkey: { target: VALKEY, prepare: prepareValkey },
  kafka: { target: { ...KAFKA, memory: 1024 }, prepare: prepareKafka },
};

async function compare({ target, prepare }: Contest): Promise<void> {
  await endedAfter(new Fixture(target), async (database) => {
    await database.start();
    const rows = [[`${target.server}, writes a second`, ...MODES, 'ratio', 'ratio of each round']];
    for (const [name, measure] of Object.entries(await prepare(database))) {
      const rates: Record<Mode, number[]> = { default: [], speed: [] };
      // This round warms the servers up.
      await measure('speed');
      for (let round = 0; round < ROUNDS; round++) {
        for (const mode of round % 2 === 0 ? MODES : [...MODES].reverse()) rates[mode].push(await measure(mode));
      }
      const [synced, fast] = MODES.map((mode) => median(rates[mode]));
      const ratios = rates.default.map((rate, round) => (rate / rates.speed[round]).toFixed(2));
      rows.push([
        name,
        grouped(Math.round(synced)),
        grouped(Math.round(fast)),
        (synced / fast).toFixed(2),
        ratios.join(' '),
      ]);
    }
    console.log(`${table(rows)}\nMedians of ${ROUNDS} rounds, at a load average of ${loadavg()[1].toFixed(0)}.\n`);
  });
}

async function main(engines: readonly string[]): Promise<void> {
  const unknown = engines.find((engine) => !Object.hasOwn(CONTESTS, engine));
  if (unknown !== undefined) throw new Error(`There is no benchmark of ${unknown}. Write valkey, kafka, or nothing.`);
  for (const engine of engines.length > 0 ? engines : Object.keys(CONTESTS)) await compare(CONTESTS[engine]);
}

void main(process.argv.slice(2)).then(() => process.exit());
