import { createHash } from 'node:crypto';
import { App, Chart, Size } from 'cdk8s';
import { Descriptor, engineOf, Mode, secretsOf } from './descriptor';
import { ENGINES } from '..';
import { StatefulDatabase } from '../../../src';
import { addExample } from '../../fixture/example';

/** @param server as the record names it, such as `etcd 3.7.1` or `MySQL 8.4, asynchronous` */
export const isServerOf = ({ name }: Descriptor, server: string): boolean =>
  server.toLowerCase().startsWith(`${name} `);

function synthesize(descriptor: Descriptor, { options, isOpen, replicas = 3 }: Mode): unknown[] {
  const chart = new Chart(new App(), 'test', { namespace: 'test' });
  const secrets = isOpen ? {} : { ...secretsOf(descriptor), tlsSecretName: 'certificate' };
  const engine = engineOf(descriptor, options);
  new StatefulDatabase(chart, 'db', { engine, replicas, storage: Size.gibibytes(1), ...secrets });
  return chart.toJson();
}

/** Identifies the present manifests of a server's engine: its example, and a database with TLS in each of its modes. */
export function engineDigest(server: string): string {
  const descriptor = ENGINES.find((engine) => isServerOf(engine, server));
  if (descriptor === undefined) throw new Error(`"${server}" does not begin with the name of an engine`);
  const modes = [{ options: {} }, ...Object.values(descriptor.modes ?? {})];
  const manifests = modes.map((mode) => synthesize(descriptor, mode));
  const chart = new Chart(new App(), 'test');
  addExample(chart, descriptor);
  manifests.push(chart.toJson());
  return createHash('sha256').update(JSON.stringify(manifests)).digest('hex').slice(0, 8);
}

export const engineDigests = (): string[] => ENGINES.map(({ name }) => engineDigest(`${name} `));
