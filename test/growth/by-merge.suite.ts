/** Goal: the merge on the page for the person on call brings back a PostgreSQL whose volumes are full. Prints its time. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { EXPANDING, untilCapacities } from './claims';
import { Store } from '../continuous/store';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { execute } from '../engines/postgresql/sql';
import { endedAfter } from '../engines/shared/drill';
import { createSite, deploy, EXAMPLE, objectsOf, rolesOf, withProperty } from '../runbooks/production';

test('full volumes grow with initialStorage, and the primary takes writes again', () =>
  endedAfter(createSite(), async (site) => {
    const { cluster } = site;
    const program = withProperty(EXAMPLE, `storageClassName: '${EXPANDING.storageClassName}'`);
    new Store(cluster);
    await deploy(site, program);
    const { primary } = await rolesOf(site);
    const { runs } = site;
    const claims = site.pods.map((pod) => `data-${pod}`);
    const fill = () => claims.forEach((claim) => cluster.fillClaim(claim, 0));
    const hasReserve = (claim: string) => existsSync(join(cluster.claim(claim), 'wal-reserve'));
    const write = (pod: string) => execute(cluster, pod, 'SELECT txid_current(); SELECT pg_switch_wal()');
    const takesWrites = async () => (await Promise.all(site.pods.map(write))).some(({ status }) => status === 0);
    await cluster.until('each server has its reserve', () => claims.every(hasReserve));
    fill();
    await cluster.until('each has freed it', () => !claims.some(hasReserve));
    fill();
    await cluster.until('the primary has crashed', async () => (await write(primary)).stderr.includes('connection'));
    await cluster.until('it reports its full volume', async () =>
      (await cluster.type(`kubectl get pod ${primary} --output=yaml`)).includes('volume-full'),
    );
    expect(await takesWrites()).toBe(false);
    const start = Date.now();
    site.apply(objectsOf(site, changed(program, snippet('how-to/on-call', '-  storage'))));
    await cluster.until('a server takes writes', takesWrites);
    process.stdout.write(`Writes go on ${Math.round((Date.now() - start) / 1000)} seconds after the merge.\n`);
    await untilCapacities(cluster, '20Gi 20Gi 20Gi');
    await rolesOf(site);
    expect(site.runs.map((run) => run.split(' ')[0])).toEqual(runs.map((run) => run.split(' ')[0]));
  }));
