/**
 * Goal: each object of the production example can be deleted and applied again. The application then writes, and where a
 * step by hand remains, `diagnose` prints it. The nodes have no controller for the custom resources.
 */
import { shareSite, untilDiagnosed } from './site';
import { synthesized } from '../docs/program';
import { ask } from '../engines/postgresql/sql';
import { untilLogged } from '../engines/postgresql/waits';
import { builtIn } from '../fixture/fixture';
import { pause } from '../nodes/processes';
import { applyWithJobs, followDiagnosis } from '../refusals/advice';
import { application, backUp, EXAMPLE, expectNextWrite, rolesOf } from '../runbooks/production';

const PROGRAM = `${EXAMPLE}orders.addPooler();${application()}`;
const site = shareSite(PROGRAM);
const rows: number[] = [];

const idOf = ({ kind, metadata }: any): string => `${kind} ${metadata.name.replace(/-[0-9a-f]{8}$/, '')}`;
const SERVERS_ACCOUNT = 'ServiceAccount orders';
/** test/guards/policies.suite.ts deletes the objects of the guards. */
const IDS = builtIn(synthesized(PROGRAM))
  .map(idOf)
  .filter((id) => !/order-guard|deletion-protection/.test(id));

/** In seconds: until the kubelet or the API server's cache of tokens has noticed, and until Patroni's lock has expired. */
const ABSENCE: { readonly [what: string]: number | undefined } = {
  'ConfigMap': 12,
  'ServiceAccount': 12,
  'Role orders': 40,
};

async function replace(id: string): Promise<void> {
  const { cluster, objects } = site();
  const object = objects.find((each) => idOf(each) === id);
  await cluster.type(`kubectl delete ${object.kind} ${object.metadata.name}`);
  await pause(ABSENCE[id] ?? ABSENCE[object.kind] ?? 1);
  applyWithJobs(cluster, [object]);
}

const STEPS_BY_HAND: { readonly [id: string]: (() => Promise<void>) | undefined } = {
  'ServiceAccount orders-record': async () => {
    await followDiagnosis(site().cluster, /delete job .*orders-record/);
    site().apply(site().objects);
    await site().cluster.type('kubectl wait --for=create --timeout=5m configmap/orders-record');
  },
  // It needs its token only for a change. Otherwise that would wait for the next token.
  'ServiceAccount orders-accounts': async () => {
    await site().cluster.type('kubectl annotate secret orders-accounts changed=true');
    await followDiagnosis(site().cluster, /delete pod orders-accounts-/);
  },
};

test.each(IDS.filter((id) => id !== SERVERS_ACCOUNT))('%s', async (id) => {
  await replace(id);
  await STEPS_BY_HAND[id]?.();
  await rolesOf(site());
  await expectNextWrite(site(), rows);
});

test(`${SERVERS_ACCOUNT}: the primary goes on, and fails over and backs up with the next tokens`, async () => {
  const { cluster } = site();
  const { primary } = await rolesOf(site());
  const started = () => ask(cluster, primary, 'SELECT pg_postmaster_start_time(), pg_is_in_recovery()');
  const before = await started();
  await replace(SERVERS_ACCOUNT);
  await untilDiagnosed(site(), 'the ServiceAccount orders was replaced');
  await untilLogged(site(), primary, 'postgresql', /continue to run as a leader because failsafe mode/);
  await expectNextWrite(site(), rows);

  const positions = () =>
    site().pods.map((pod) => JSON.parse(cluster.pod(pod).metadata.annotations.status).xlog_location);
  const position = Number(await ask(cluster, primary, "SELECT pg_current_wal_lsn() - '0/0'"));
  await cluster.until('each member reports again', () => {
    expect(cluster.areReady(primary)).toBe(true);
    return positions().every((each) => each >= position);
  });
  expect(await started()).toBe(before);
  await cluster.delete(primary);
  await rolesOf(site());
  await expectNextWrite(site(), rows);
  await backUp(site());
});

test(`${SERVERS_ACCOUNT}: if a standby is lost meanwhile, the step of diagnose brings a primary back`, async () => {
  const { cluster } = site();
  await expectNextWrite(site(), rows);
  // New pods have tokens that the kubelet does not renew during this test.
  await replace('StatefulSet orders');
  const { other } = await rolesOf(site());
  await replace(SERVERS_ACCOUNT);
  await cluster.powerOff(other);
  await followDiagnosis(cluster, /delete pod orders-\d orders-\d/, async () => cluster.bringBack(other));
  await rolesOf(site());
  await expectNextWrite(site(), rows);
});
