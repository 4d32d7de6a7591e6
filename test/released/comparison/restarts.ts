/** The changelog's table of the pods that an update from the last release replaces. */
import { Chart, Size, Testing } from 'cdk8s';
import { Library, varied } from './synthesis';
import * as present from '../../../src';
import { unique } from '../../../src/manifest/grouped';
import { LAST_RELEASE, releasedLibrary } from '../../disasters/released-library';
import { ENGINES } from '../../engines';
import { Descriptor, engineOf, Mode, secretsOf, declare, hasLogins, optionsFor } from '../../engines/shared/descriptor';

export interface Sample {
  readonly descriptor: Descriptor;
  readonly mode: Mode;
}

/** Only some engines and modes have the roles that a migration needs. */
function addMigrationIfSupported(database: present.LogicalDatabase): void {
  try {
    database.addMigration({ image: 'shop:1' });
  } catch (error) {
    if (!String(error).includes('they would not exist')) throw error;
  }
}

/** A database with its logins, a migration if it can have one, and for PostgreSQL a pooler. */
export function synthesizeSample(library: Library, { descriptor, mode }: Sample): any[] {
  const { options, isOpen, replicas = 3 } = mode;
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const isPostgresql = descriptor.name === 'postgresql';
  const shop = { name: 'shop', credentialsSecretName: 'login' };
  const hasShop = !isOpen && hasLogins(descriptor);
  const database = new (varied(library, 'as written').StatefulDatabase)(chart, 'db', {
    engine: engineOf(descriptor, { ...options, ...(hasShop && optionsFor(descriptor, shop)) }, library.Engine),
    replicas,
    storage: Size.gibibytes(10),
    ...(!isOpen && secretsOf(descriptor, 'passwords', library.Credentials)),
  });
  if (isPostgresql) database.addPooler();
  const declared = hasShop ? declare(descriptor, database, shop, library.Credentials) : undefined;
  if (declared) addMigrationIfSupported(declared);
  return Testing.synth(chart);
}

/** `servers`, and the roles of other pods. */
function replacedPods(released: Library, sample: Sample): string[] {
  const [before, after] = [released, present].map((library) =>
    synthesizeSample(library, sample).filter(({ spec }) => spec?.template),
  );
  const kept = before.map(({ spec }) => JSON.stringify(spec.template));
  return after
    .filter(({ spec }) => !kept.includes(JSON.stringify(spec.template)))
    .map(({ kind, metadata }) =>
      kind === 'StatefulSet' ? 'servers' : `${kind} \`${metadata.labels['app.kubernetes.io/name']}\``,
    );
}

/** An engine is named if the pods of any of its modes change. */
function restartsTable(): string {
  const released = releasedLibrary(LAST_RELEASE);
  const found = ENGINES.flatMap((descriptor) =>
    [{ options: {} }, ...Object.values<Mode>(descriptor.modes ?? {})].flatMap((mode) =>
      replacedPods(released, { descriptor, mode }).map((pods) => ({ pods, descriptor })),
    ),
  );
  const rows = [...Map.groupBy(found, ({ pods }) => pods)].map(([pods, own]) => [
    pods,
    describeEngines(unique(own.map(({ descriptor }) => descriptor.name))),
  ]);
  const head = [`replaced after ${LAST_RELEASE}`, 'engines'];
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

function describeEngines(names: readonly string[]): string {
  const others = ENGINES.map(({ name }) => name).filter((name) => !names.includes(name));
  if (others.length === 0) return 'all engines';
  return others.length < names.length ? `all but ${others.join(', ')}` : names.join(', ') || 'none';
}

/** Rewrites the table of the section that is not released yet. */
export function withRestarts(changelog: string): string {
  if (/^## (.*)/m.exec(changelog)![1] === LAST_RELEASE) return changelog;
  const head = `| replaced after ${LAST_RELEASE} |`;
  const table = changelog.match(/^(?:\|.*\n)+/gm)?.find((each) => each.startsWith(head));
  if (table === undefined) throw new Error(`Add the line "${head}" to the first section of CHANGELOG.md.`);
  return changelog.replace(table, restartsTable);
}
