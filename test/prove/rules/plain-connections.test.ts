/** Goal: the report names each connection that does not verify its database, until the program takes its advice. */
import { Chart, Testing, Yaml } from 'cdk8s';
import { proofOf } from '../../../examples/proof';
import { ConnectionSecretOptions, ConnectOptions, Driver, Engine } from '../../../src';
import { deployment, orders } from '../../connections/clients';

function findings(options: ConnectOptions, secret: ConnectionSecretOptions): string[] {
  const app = Testing.app();
  const [chart, other] = ['shop', 'other'].map((namespace) => new Chart(app, namespace, { namespace }));
  const shop = orders(chart, { engine: Engine.mysql({ version: '8.4' }) }).addDatabase('shop');
  shop.connect(deployment(chart), { url: 'URL', ...options });
  shop.connect(deployment(other, 'worker'), { url: 'URL', ...options });
  shop.addConnectionSecret('chart', secret);
  const proof = proofOf([{ path: 'shop.yaml', text: Yaml.stringify(...chart.toJson(), ...other.toJson()) }]);
  expect(proof.exitCode).toBe(0);
  return [...new Set(JSON.stringify(proof).match(/\w+ [\w-]+(?= logs? in to orders without)/g))].sort();
}

test('workloads of each namespace, and connection Secrets', () => {
  expect(findings({}, { caFile: '/ca.crt' })).toEqual(['Deployment api', 'Deployment worker', 'Secret chart']);
});

test.each([{ driver: Driver.NODE }, { withTls: {} }])('none with %j', (options) => {
  expect(findings(options, { tls: true, caFile: '/ca.crt' })).toEqual([]);
});
