/** The manifests that releases of this library synthesize for the sample of each engine. */
import { join } from 'node:path';
import { Size, Testing, Yaml } from 'cdk8s';
import { Descriptor, secretsOf } from './descriptor';
import * as present from '../../../src';

/** The releases whose manifests are stored. store-manifests.ts writes those of a new one. */
export const RELEASES: readonly string[] = [
  '0.0.0',
  '1.0.0',
  '1.1.0',
  '1.2.0',
  '1.3.0',
  '1.4.0',
  '1.5.0',
  '1.6.0',
  '1.7.0',
];

export interface Sample {
  readonly file: string;
  /** Synthesizes it with a release of this library; by default, with the present code. */
  readonly synthesize: (library?: typeof present) => string;
}

const isAtLeast = (release: string, since: string): boolean =>
  release.localeCompare(since, 'en', { numeric: true }) >= 0;

/** The samples of an engine that a release has: the default one, and those of its modes. */
export function samplesOf(descriptor: Descriptor, release: string): Sample[] {
  const {
    name,
    sample: { version = descriptor.version, ...sample },
  } = descriptor;
  const modes = Object.entries(descriptor.modes ?? {}).map(([mode, { since, options }]) => ({
    suffix: `-${mode}`,
    since,
    options,
  }));
  return [{ suffix: '', since: descriptor.since, options: {} }, ...modes]
    .filter(({ since }) => since !== undefined && isAtLeast(release, since))
    .map(({ suffix, options }) => ({
      file: join(__dirname, '..', name, 'testdata', `released-${release}${suffix}.yaml.gz`),
      synthesize: (library = present) => {
        const { Engine, StatefulDatabase } = library;
        const chart = Testing.chart();
        const engine = Engine[name]({ version, ...options, ...(library === present && descriptor.sampleUpdate) });
        new StatefulDatabase(chart, sample.name, {
          engine,
          replicas: 3,
          storage: Size.gibibytes(1),
          ...secretsOf(descriptor, sample.name),
          ...sample,
          // The manual has users of these engines write that, unless they have a certificate.
          ...(library === present && staysOpen(engine, { ...secretsOf(descriptor), ...sample }) && { tls: false }),
        });
        return Yaml.stringify(...Testing.synth(chart));
      },
    }));
}

const staysOpen = (engine: any, props: { tlsSecretName?: string }): boolean =>
  engine.issuance?.needsFullStop === true && props.tlsSecretName === undefined;
