/**
 * The edits whose answers differ with `Defaults.V1_4`: the samples of rows.ts have no `defaults`. The answers are
 * model-labelled, like those of expected.ts.
 */
import { Cron, Testing } from 'cdk8s';
import { type Expectation, expectationIn, findExpectation } from './expected';
import { type Row, rowOf } from './rows';
import { Backups, Bucket, InitialData, Zones } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import type { Descriptor } from '../engines/shared/descriptor';

export const LATEST_EXPECTATIONS: readonly Expectation[] = [
  {
    names: ['backups', 'initialData'],
    engines: ['postgresql'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'The first of them with a bucket adds pgBackRest.',
  },
  {
    names: ['failover', 'serviceAccount', 'zones'],
    engines: ['postgresql'],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: "They are part of Patroni's pod template.",
  },
  {
    names: ['persistentVolumeClaimRetentionPolicy'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'Without `backups`, a policy that deletes PVCs removes the bootstrap marker.',
  },
  {
    names: ['podManagementPolicy'],
    engines: ['postgresql'],
    answers: ['-', '-', '-'],
    reason: 'Patroni needs `Parallel`.',
  },
  {
    names: ['standalone'],
    engines: ['postgresql'],
    answers: ['`rejected`', '-', '`rejected`'],
    reason: 'It removes Patroni, and so changes `podManagementPolicy`.',
  },
];

const block = (cidr: string) => [kplus.NetworkPolicyIpBlock.ipv4(Testing.chart(), 'office', cidr)];
const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });

/** The samples of rows.ts for these two are the defaults, and so would change nothing. */
const ROWS: { readonly [name: string]: Row } = {
  clients: { values: [block('10.1.0.0/16'), block('10.2.0.0/16')] },
  mayStartEmpty: { values: [true] },
};

const ROWS_OF_POSTGRESQL: { readonly [name: string]: Row } = {
  backups: { values: [Backups.toBucket(bucket), Backups.toBucket(bucket, { schedule: Cron.weekly() })] },
  initialData: { values: [InitialData.fromBackups(bucket), InitialData.fromBackups(bucket, { name: 'other' })] },
  zones: { values: [Zones.fromNode(), Zones.fromNode({ image: 'a/curl:1' })] },
};

export function latestRow(engine: Descriptor, name: string): Row {
  const own = engine.name === 'postgresql' ? ROWS_OF_POSTGRESQL[name] : undefined;
  const row = own ?? ROWS[name] ?? rowOf(engine, name);
  return { ...row, props: { ...row.props } };
}

export const latestExpectation = (engine: Descriptor, name: string): Expectation =>
  expectationIn(LATEST_EXPECTATIONS, engine, name) ?? findExpectation(engine, name);
