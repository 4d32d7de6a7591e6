import { Chart, Size, Testing } from 'cdk8s';
import { StatefulDatabase } from '../../src';
import { withTestStore } from '../continuous/store';
import { snippet } from '../docs/manual';
import { runProgram, synthesized } from '../docs/program';
import { authority } from '../engines/shared/authority';
import { type Descriptor, engineOf, secretsOf } from '../engines/shared/descriptor';

/** The keys that any engine reads. MongoDB's key file allows only the characters of Base64. */
const PASSWORDS = Object.fromEntries(
  ['password', 'replication-password', 'system-password', 'interserver-password', 'erlang-cookie', 'keyfile'].map(
    (key) => [key, `Kind4${key.replace('-', '')}7Xq2`],
  ),
);

const secret = (name: string, stringData: object): object => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name },
  stringData,
});

/** The manual leaves this image to its reader. */
export const APPLICATION_IMAGE = 'shop:42';

export function laptopObjects(): any[] {
  const objects: any[] = [];
  runProgram(snippet('how-to/run-on-your-platform', 'import ', { 'app.synth()': 'objects.push(...chart.toJson())' }), {
    objects,
  });
  return objects;
}

export const productionObjects = (namespace?: string): any[] =>
  synthesized(withTestStore(snippet('how-to/run-a-database', 'const bucket')), namespace);

/** For a cluster without cert-manager and the Prometheus operator. A Certificate becomes its Secret. */
export function withoutOperators(objects: readonly any[]): any[] {
  return objects.flatMap((object) => {
    if (object.apiVersion.startsWith('monitoring.coreos.com/')) return [];
    if (object.kind === 'Issuer' || object.spec?.isCA) return [];
    if (object.kind !== 'Certificate') return object;
    const { secretName, dnsNames } = object.spec;
    return secret(secretName, authority(dnsNames.map((name: string) => `DNS:${name}`).join()));
  });
}

export function imageNames(objects: readonly object[]): string[] {
  return [...new Set(JSON.stringify(objects).match(/(?<="image":")[^"]+/g))].sort();
}

/** The database `db` of three servers in the default image, and its Secrets. */
export function objectsOf(descriptor: Descriptor, namespace: string): object[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  new StatefulDatabase(chart, 'db', {
    name: 'db',
    engine: engineOf(descriptor),
    replicas: 3,
    storage: Size.gibibytes(10),
    ...secretsOf(descriptor),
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
