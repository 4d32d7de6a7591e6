import { Chart, Size, Testing } from 'cdk8s';
import { StatefulDatabase } from '../../src';
import { authority } from '../engines/shared/authority';
import { type Descriptor, engineOf, secretsOf } from '../engines/shared/descriptor';

/** The keys that any engine reads. MongoDB's key file allows only the characters of Base64. */
const PASSWORDS = Object.fromEntries(
  ['password', 'replication-password', 'system-password', 'interserver-password', 'erlang-cookie', 'keyfile'].map(
    (key) => [key, `Kind4${key.replace('-', '')}7Xq2`],
  ),
);

/** The database `db` of three servers in the default image, and its Secrets. */
export function objectsOf(descriptor: Descriptor, namespace: string, options = {}): object[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  new StatefulDatabase(chart, 'db', {
    name: 'db',
    engine: engineOf(descriptor, options),
    replicas: 3,
    storage: Size.gibibytes(10),
    ...secretsOf(descriptor),
  });
  const secret = (name: string, stringData: object): object => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace },
    stringData,
  });
  return [
    secret('passwords', PASSWORDS),
    secret(
      'certificate',
      authority(`DNS:*.db-headless, DNS:*.db-headless.${namespace}.svc, DNS:db-client, DNS:localhost`),
    ),
    ...Testing.synth(chart),
  ];
}
