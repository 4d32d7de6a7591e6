import { createHash } from 'node:crypto';
import { Chart, Size, Testing } from 'cdk8s';
import { CLIENT_LABELS } from './client';
import { Release, SET, Target } from './target';
import * as present from '../../src';
import * as kplus from '../../src/constructs/kplus';

export interface Variant extends Omit<Release, 'Engine'> {
  readonly library: typeof present;
  readonly isEncrypted: boolean;
}

/** Three servers of an engine, behind their NetworkPolicy. */
export function manifestsOf(target: Target, namespace: string, { library, isEncrypted, ...release }: Variant): any[] {
  const chart = new Chart(Testing.app(), 'test', { namespace });
  const hasPasswords = target.secretKeys.length > 0 && (isEncrypted || !target.logsInOnlyWithTls);
  new library.StatefulDatabase(chart, SET, {
    name: SET,
    engine: target.engine({ Engine: library.Engine, ...release }),
    replicas: 3,
    storage: Size.gibibytes(1),
    clients: [kplus.Pods.select(chart, 'applications', { labels: CLIENT_LABELS })],
    credentialsSecretName: hasPasswords ? 'credentials' : undefined,
    tlsSecretName: isEncrypted ? 'certificate' : undefined,
    ...target.props,
  });
  return Testing.synth(chart);
}

/** It changes with the manifests that the disasters of an engine run, and so tells which runs of the record are outdated. */
export function digestOf(target: Target, isEncrypted = true): string {
  const version = target.versions.at(-1)!;
  const manifests = [false, true].map((isFormed) =>
    manifestsOf(target, 'test', { library: present, version, isFormed, isEncrypted }),
  );
  return createHash('sha256').update(JSON.stringify(manifests)).digest('hex').slice(0, 8);
}
