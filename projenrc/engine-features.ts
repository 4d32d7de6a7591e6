import { type Chart, Size, Testing } from 'cdk8s';
import { Backups, StatefulDatabase, type StatefulDatabaseProps } from '../src';
import { PersistentVolumeClaim } from '../src/constructs/kplus';
import { ENGINES } from '../test/engines';
import { type Descriptor, engineOf, secretsOf, optionsFor } from '../test/engines/shared/descriptor';

type Use = (engine: Descriptor, chart: Chart) => unknown;

export const databaseOf = (
  engine: Descriptor,
  chart: Chart,
  props: Partial<StatefulDatabaseProps> = {},
): StatefulDatabase =>
  new StatefulDatabase(chart, 'db', {
    engine: engineOf(engine, optionsFor(engine, { name: 'shop', credentialsSecretName: 'shop' })),
    replicas: 3,
    storage: Size.gibibytes(1),
    ...secretsOf(engine),
    tlsSecretName: 'certificate',
    ...props,
  });

/** The ways to declare a database for an application. */
const DECLARATIONS: Readonly<Record<string, Use>> = {
  '`addDatabase`': (engine, chart) => databaseOf(engine, chart).addDatabase('stock'),
  'the option `databases`': (engine, chart) => databaseOf(engine, chart).database('shop'),
};

/** A use of each feature, which an engine without it refuses. */
const FEATURES: Readonly<Record<string, Use>> = {
  backups: (engine, chart) =>
    databaseOf(engine, chart, {
      backups: Backups.toClaim(PersistentVolumeClaim.fromClaimName(chart, 'Backups', 'backups')),
    }),
  metrics: (engine, chart) => databaseOf(engine, chart, { metrics: true }),
};

const REFUSAL = /cannot (?:declare|apply) databases|has no backup of its own|has no exporter/;

function has(engine: Descriptor, use: Use): boolean {
  try {
    use(engine, Testing.chart());
    return true;
  } catch (error) {
    if (REFUSAL.test((error as Error).message)) return false;
    throw error;
  }
}

export const FEATURE_HEADINGS: readonly string[] = [
  'databases for applications',
  ...Object.keys(FEATURES).map((name) => `\`${name}\``),
];

/** A link from a page in docs/reference to the page of an engine. */
export const engineLink = ({ name }: Descriptor, text: string): string =>
  `[${text}](engines/${name === 'elasticsearch' ? 'opensearch' : name}.md)`;

/** For each engine a link to its page, its way to declare a database, and "yes" or "no" for each feature. */
export const featureRows = (): string[][] =>
  ENGINES.map((engine) => [
    engineLink(engine, `\`Engine.${engine.name}\``),
    Object.keys(DECLARATIONS).find((way) => has(engine, DECLARATIONS[way])) ?? 'no',
    ...Object.values(FEATURES).map((use) => (has(engine, use) ? 'yes' : 'no')),
  ]);
