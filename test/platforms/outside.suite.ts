/**
 * Goal: the guide's client writes from outside of real nodes, also after a failover, and no other address gets in. The
 * test takes the part of the load balancer: it asks the health checks, and connects to a node port.
 */
import { join } from 'node:path';
import { snippet } from '../docs/manual';
import { endedAfter } from '../engines/shared/drill';
import { installed } from '../engines/shared/servers';
import { createSite, deploy, edited, objectsOf, rolesOf } from '../runbooks/production';

const PROGRAM = snippet('how-to/connect-from-outside', 'outside');
/** The address of the network between the nodes, which is neither a node nor a pod. */
const ADMITTING = edited(PROGRAM, /10\.20\.0\.0\/16/g, '10.99.0.1/32');
const PSQL = join(installed('postgresql-on-host'), 'programs/bin/psql');

test('a client outside of the cluster', () =>
  endedAfter(createSite(), async (site) => {
    const { cluster } = site;
    const get = (object: string, path: string) => cluster.kubectl(['get', object, `--output=jsonpath={${path}}`]);
    await deploy(site, ADMITTING);
    const { primary } = await rolesOf(site);
    const nodes = get('nodes', '.items[*].status.addresses[0].address').split(' ');
    const { healthCheckNodePort, ports } = JSON.parse(get('service/orders-read-write', '.spec'));

    const findHealthy = `$(for node in ${nodes.join(' ')}; do
      if curl --noproxy '*' -sf -o /dev/null "http://$node:${healthCheckNodePort}"; then echo "$node"; fi; done)`;
    async function untilAnswer(expected: RegExp, sql: string, node = findHealthy, host = 'orders.example.com') {
      const script = `cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
        export PGHOSTADDR=${node} PGPORT=${ports[0].nodePort} PGCONNECT_TIMEOUT=5; test -n "$PGHOSTADDR" || exit 0
        psql() { ${PSQL} -XAtqw "$@" -c '${sql}' 2>&1 || true; }
        ${snippet('how-to/connect-from-outside', 'log-in').replace('orders.example.com', host)}`;
      await cluster.untilSucceeds(`psql prints ${expected}`, async () => {
        const stdout = await cluster.type(script).catch(String);
        return { status: expected.test(stdout) ? 0 : 1, stdout, stderr: stdout };
      });
    }

    await untilAnswer(/^10\.99\.0\.1$/m, 'CREATE TABLE visits AS SELECT inet_client_addr(); TABLE visits');
    await untilAnswer(/does not match host name/, 'SELECT', findHealthy, 'other.example.com');

    const formerNode = get(`pod/${primary}`, '.status.hostIP');
    await cluster.delete(primary, undefined, 15);
    await untilAnswer(/^2$/m, 'INSERT INTO visits DEFAULT VALUES; SELECT count(*) FROM visits');
    expect((await cluster.type(`echo ${findHealthy}`)).trim()).not.toBe(formerNode);

    const SHUT_OUT = /timeout expired|Connection refused/;
    site.apply(objectsOf(site, PROGRAM));
    await untilAnswer(SHUT_OUT, 'SELECT');

    const throughAnyNode = edited(ADMITTING, 'LOCAL', 'CLUSTER');
    site.apply(objectsOf(site, edited(throughAnyNode, '10.99.0.1/32', '10.99.0.0/24')));
    await untilAnswer(new RegExp(`^${formerNode}$`, 'm'), 'SELECT inet_client_addr()', formerNode);
    site.apply(objectsOf(site, throughAnyNode));
    await untilAnswer(SHUT_OUT, 'SELECT', formerNode);
  }));
