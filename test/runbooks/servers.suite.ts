/**
 * Goal: each runbook about servers leads from the production example to the application's next write. The tests of a
 * group go on with one database.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  addNodeBeside,
  application,
  askAsApi,
  backUp,
  createSite,
  deploy,
  edited,
  EXAMPLE,
  expectNextWrite,
  objectsOf,
  rolesOf,
} from './production';
import { Store } from '../continuous/store';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { awaitJob } from '../drill/jobs';
import { ask, execute } from '../engines/postgresql/sql';
import { untilAnswer, untilLogged, untilRelease, untilNoStandby } from '../engines/postgresql/waits';
import { Fixture } from '../fixture/fixture';
import { renewCertificate } from '../fixture/secrets';

let site: Fixture;
let rows: number[];
const type = (command: string): Promise<string> => site.cluster.type(command);
const ALL_NODES = '--selector=kubernetes.io/hostname';

function startWith(program?: string): void {
  beforeAll(async () => {
    site = createSite();
    rows = [];
    if (program === undefined) return;
    new Store(site.cluster);
    await deploy(site, program);
    await expectNextWrite(site, rows);
  });
  afterEach(() => expectNextWrite(site, rows));
  afterAll(() => site?.end());
}

describe('with failover', () => {
  const program = EXAMPLE + application();
  startWith(program);

  // Argo CD, Flux and `helm --wait` wait for each.
  test('after the first apply, all PVCs are bound', async () => {
    expect(await type(`kubectl get pvc -o jsonpath='{.items[?(@.status.phase!="Bound")].metadata.name}'`)).toBe('');
  });

  test('Renew a certificate', async () => {
    const certificate = site.objects.find(({ kind, spec }) => kind === 'Certificate' && !spec.isCA);
    const renewal = renewCertificate(site.cluster, certificate);
    const show = 'openssl s_client -starttls postgres -connect localhost:5432 < /dev/null | openssl x509';
    for (const pod of ['orders-0', 'orders-1', 'orders-2']) {
      await site.cluster.until(`${pod} shows the new certificate`, async () => {
        const { stdout } = await site.cluster.exec(pod, 'postgresql', ['sh', '-c', `sleep 1; ${show}`]);
        return stdout === renewal['tls.crt'];
      });
    }
  });

  test('Revoke a privilege: it stays after a failover and another declaration', async () => {
    const mayRead = (role: string) => `SELECT has_table_privilege('${role}', 'items', 'SELECT')`;
    await deploy(site, `${program}shop.addReader('bi');`);
    const { primary, synchronous } = await rolesOf(site);
    await untilAnswer(site, primary, mayRead('bi'), 't');
    await askAsApi(site, 'REVOKE ALL ON items FROM bi');
    await type(`kubectl delete pod ${primary}`);
    await deploy(site, `${program}shop.addReader('bi'); shop.addReader('support');`);
    await untilAnswer(site, synchronous, `${mayRead('support')} AND NOT pg_is_in_recovery()`, 't');
    expect(await ask(site.cluster, synchronous, mayRead('bi'), 'shop')).toBe('f');
  });

  test('a rolling restart', async () => {
    await type(snippet('how-to/run-a-database', 'kubectl rollout restart'));
    await rolesOf(site);
  });

  test('a switchover, and a standby that is rebuilt', async () => {
    const { primary, synchronous, other } = await rolesOf(site);
    await type(`kubectl exec ${primary} -- ${snippet('reference/engines/postgresql', 'patronictl switchover')}`);
    await untilAnswer(site, synchronous, 'SELECT pg_is_in_recovery()', 'f');
    await rolesOf(site);
    const reinit = snippet('reference/engines/postgresql', 'patronictl reinit', { 'orders-2': other });
    await type(`kubectl exec ${primary} -- ${reinit}`);
    await untilLogged(site, other, 'postgresql', /replica has been created/);
  });

  test("the primary's volume is lost", async () => {
    const { primary } = await rolesOf(site);
    await type(snippet('how-to/recover-a-database', 'replace-claim', { 'orders-0': primary }));
    expect(await rolesOf(site)).not.toMatchObject({ primary });
  });

  test('Free a full volume', async () => {
    const { primary, synchronous, other } = await rolesOf(site);
    const claims = [primary, synchronous, other].map((pod) => `data-${pod}`);
    const fill = () => claims.map((claim) => site.cluster.fillClaim(claim, 0));
    const hasReserve = (claim: string) => existsSync(join(site.cluster.claim(claim), 'wal-reserve'));
    await site.cluster.until('each server has its reserve', () => claims.every(hasReserve));
    // The storage of these nodes cannot grow a volume. The removal of the ballast stands in for that.
    const growers = fill();
    await site.cluster.until('each has freed it', () => !claims.some(hasReserve));
    growers.push(...fill());
    await site.cluster.until('the primary has crashed', async () => {
      const { stderr } = await execute(site.cluster, primary, 'SELECT txid_current(); SELECT pg_switch_wal()');
      return stderr.includes('connection');
    });
    const usage = await type(snippet('how-to/recover-a-database', 'kubectl exec orders-0 -c postgresql -- df'));
    for (const grow of growers) grow();
    expect(usage).toContain('100% /var/lib/postgresql');
    await rolesOf(site);
  });

  test('A node is lost', async () => {
    const { primary } = await rolesOf(site);
    const node = site.cluster.pod(primary).spec.nodeName;
    const pods = [...site.cluster.pods.values()].filter(({ spec, hasEnded }) => spec.nodeName === node && !hasEnded);
    const taint = snippet('how-to/unstick-a-rollout', 'kubectl taint', { NODE: node });
    addNodeBeside(site, node);
    site.cluster.setKubeletFrozen(node, true);
    try {
      for (const pod of pods) pod.kill();
      await type(taint);
      await site.cluster.until('its pods are gone', () => pods.every(({ hasEnded }) => hasEnded));
      expect(await rolesOf(site)).not.toMatchObject({ primary });
      await expectNextWrite(site, rows);
    } finally {
      site.cluster.setKubeletFrozen(node, false);
      await type(`${taint}-`);
    }
  });

  test('The primary is lost, and no standby is synchronous', async () => {
    const { primary, synchronous, other } = await rolesOf(site);
    const standbys = [synchronous, other].map((name) => site.cluster.pod(name));
    for (const standby of standbys) standby.setCutOff(true);
    await untilNoStandby(site, primary);
    await type(`kubectl cordon ${ALL_NODES}`);
    await site.cluster.delete(primary, 0);
    for (const standby of standbys) standby.setCutOff(false);
    const list = `kubectl exec ${other} -- ${snippet('reference/engines/postgresql', 'patronictl list')}`;
    const { length } = standbys[0].log('postgresql');
    const declines = () => standbys[0].log('postgresql').slice(length).includes('not the healthiest node');
    await site.cluster.until('the standby declines to take over', declines);
    expect((await type(list)).match(/\| Replica /g)).toHaveLength(2);
    const failover = snippet('reference/engines/postgresql', 'patronictl failover', { 'orders-1': synchronous });
    await type(`kubectl exec ${other} -- ${failover}`);
    await expectNextWrite(site, rows);
    await type(`kubectl uncordon ${ALL_NODES}`);
    expect(await rolesOf(site)).toMatchObject({ primary: synchronous });
  });

  test("Patroni's ConfigMaps are lost with the pods", async () => {
    const { cluster } = site;
    const { primary, synchronous, other } = await rolesOf(site);
    await cluster.powerOff(primary, synchronous, other);
    await type('kubectl delete configmap --selector=cdk8s-stateful/cluster=orders');
    cluster.bringBack(primary, synchronous);
    await untilLogged(site, 'orders-', 'prepare', /Refused \(members-silent\)/);
    const { name } = cluster.podsNamed('orders-').find((pod) => pod.log('prepare').includes('(members-silent)'))!;
    await type(snippet('reference/engines/postgresql', 'kubectl describe', { 'orders-2': other }));
    await type(snippet('reference/engines/postgresql', 'members-silent', { 'orders-0': name }));
    await expectNextWrite(site, rows);
    cluster.bringBack(other);
    await rolesOf(site);
  });

  test('Logical slots: wal_level is removed', async () => {
    await deploy(site, edited(program, "version: '17'", "$&, parameters: { wal_level: 'logical' }"));
    const { primary, synchronous, other } = await rolesOf(site);
    const slots = "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical'";
    await ask(
      site.cluster,
      primary,
      "SELECT pg_create_logical_replication_slot('changes', 'pgoutput', failover => true)",
    );
    await untilAnswer(site, synchronous, slots, '1');
    await ask(site.cluster, primary, "SELECT pg_drop_replication_slot('changes')");
    await untilAnswer(site, [synchronous, other], slots, '0');
    await deploy(site, program);
    await untilAnswer(site, (await rolesOf(site)).primary, 'SHOW wal_level', 'replica');
  });

  test('Change a password', async () => {
    await deploy(site, changed(program, snippet('how-to/declare-databases-and-roles', '-const shop')));
    expect(await askAsApi(site, 'SELECT session_user')).toBe('shop_v2');
  });
});

describe('Upgrade to the next major version', () => {
  // See EARLY_17 in the stand-ins.
  const before = edited(EXAMPLE, "version: '17'", "version: '17.10-trixie'") + application();
  const [, options] = /^\+.*?\{ (.*) \}\)/m.exec(snippet('reference/engines/postgresql', '-  engine'))!;
  const after = edited(EXAMPLE, "version: '17'", options) + application();
  startWith(before);

  test('with a rollback', async () => {
    await backUp(site);
    site.apply(objectsOf(site, after));
    await untilRelease(site, '18');
    await awaitJob(site, 'initialize');
    // The rollback gives up this row.
    await expectNextWrite(site, [...rows]);

    await type(snippet('reference/engines/postgresql', 'rollback'));
    await type(snippet('reference/engines/postgresql', 'await-rollback'));
    site.apply(objectsOf(site, before));
    await untilRelease(site, '17');
    await type(snippet('reference/engines/postgresql', 'failover-upgrade-taken-back'));
  });
});
