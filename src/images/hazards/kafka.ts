/** https://kafka.apache.org/documentation/#brokerconfigs */
import { type Hazard, type HazardTable, matches, needing } from './hazard';
import type { Assignment } from '../parameters/dialect';

/** The images of Apache and Confluent read `KAFKA_MIN_INSYNC_REPLICAS`, and Bitnami's adds `CFG_`. */
function normalize([name, value]: Assignment): Assignment[] {
  const variable = /^KAFKA_(?:CFG_)?(\w+)$/.exec(name)?.[1];
  return [[variable?.toLowerCase().replaceAll('_', '.') ?? name, value]];
}

/** The copies of each kind of topic, and the setting that says how many of them a write needs. */
const COPIES = [
  ['default.replication.factor', 'min.insync.replicas'],
  ['offsets.topic.replication.factor', 'min.insync.replicas'],
  ['transaction.state.log.replication.factor', 'transaction.state.log.min.isr'],
];

const REPLICATION: readonly Hazard[] = [
  {
    names: 'min.insync.replicas default.replication.factor',
    risks: ['unreplicated'],
    when: matches(/^1$/),
    harm: 'a record can be acknowledged while only one broker has it',
    advice: 'write min.insync.replicas 2, and default.replication.factor 3',
  },
  {
    names: '(offsets.topic|transaction.state.log).replication.factor',
    risks: ['unreplicated', 'needsAll'],
    when: matches(/^1$/),
    harm: 'committed offsets or transactions are on one broker only, and wait while it is down',
    advice: 'write 3',
  },
  {
    names: 'unclean.leader.election.enable',
    risks: ['unreplicated'],
    when: matches(/^true$/),
    harm: 'a broker that lacks acknowledged records can become their leader',
  },
  {
    names: 'transaction.state.log.min.isr',
    risks: ['needsAll'],
    when: (value, given) => !given.has('transaction.state.log.replication.factor') && Number(value) >= 3,
    harm: 'that log has three copies by default, so transactions are refused while one broker is down',
    advice: 'write transaction.state.log.min.isr 2',
  },
  ...COPIES.map(([factor, least]): Hazard => ({
    names: factor,
    risks: ['needsAll'],
    when: (value, given) => Number(value) <= Number(given.get(least) ?? 1),
    harm: `that is not above ${least}, so writes are refused while one broker is down`,
    advice: `keep ${factor} above ${least}`,
  })),
];

export const KAFKA_HAZARDS: HazardTable = { normalize, hazards: needing(['hasReplicas'], REPLICATION) };
