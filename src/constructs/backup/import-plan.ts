/** The Job that imports a dump or a server into the declared databases. */
import { Lazy } from 'cdk8s';
import { ImportSpec } from './backup-model';
import { entryMount, mountDumps } from './mounts';
import { TaskPlan } from '../model/contract/task-plan';
import { OwnedDatabase, Servers } from '../model/servers';
import { mebibytes } from '../toolkit/sizing/sizes';
import { explain, refuse, warn } from '../validation/refuse';
import { literal } from '../pod-parts/container-parts';

/** The import connects to the servers as a restore does. */
export function planImport(servers: Servers, spec: ImportSpec): TaskPlan {
  const { accounts, engine, request, scope, workload } = servers;
  const { text, port } = servers.profile.restore.importer ?? refuseImport(servers);
  // The validation goes with the workload, which `addCertificate` and `addMonitor` may create anew.
  workload.node.addValidation({ validate: () => findMistakes(accounts.databases, spec) });
  // Databases are declared after the construction.
  const targets = Lazy.any({ produce: () => literal(describeTargets(accounts.databases, spec)) });
  const task = { ...engine.restore(workload, request), image: spec.image, command: ['bash', '-c', text()] };
  warnOfOldPsql(servers, spec);
  const variables: { [name: string]: string } = { TARGETS: targets };
  if (spec.excludeSchemas?.length) variables.EXCLUDED_SCHEMAS = literal(spec.excludeSchemas.join('\n'));
  if (spec.source === 'dump') {
    const mount = mountDumps(scope, 'restore', spec.claim, { readOnly: spec.claim && true });
    return { role: 'restore', task, variables, mounts: [mount] };
  }
  const url = entryMount(scope, 'restore', 'source-url', { secretName: spec.urlSecretName })!;
  const authority = entryMount(scope, 'restore', 'source-ca', { caConfigMapName: spec.caConfigMapName });
  variables.URL_FILE = `${url.path}/${spec.urlSecretKey ?? 'url'}`;
  variables.STORAGE = String(mebibytes(servers.props.storage));
  if (authority) variables.CA_FOLDER = authority.path;
  const mounts = authority ? [url, authority] : [url];
  return { role: 'restore', task, variables, mounts, sourcePort: spec.egressPort ?? port };
}

/** These images of PostGIS are built on Debian 11, for which the official image ended before psql got `\restrict`. */
function warnOfOldPsql({ request, scope }: Servers, { image = request.image }: ImportSpec): void {
  const version = /(?:^|\/)postgis\/postgis:(1[3-7])-3\.[0-5](?:@|$)/.exec(image)?.[1];
  if (version === undefined) return;
  warn(
    scope,
    `the import runs in the image ${image}`,
    'its psql is too old to keep a dump from running commands, so the import would refuse to begin',
    `Write image: 'postgres:${version}' in the options of initialData`,
  );
}

function refuseImport({ engine, scope }: Servers): never {
  return refuse(
    scope,
    `the engine ${engine.applicationName} cannot import a dump or a server`,
    'the new database would be empty',
    'Write InitialData.fromBackups for backups of this library, or copy the data with the tools of the engine',
  );
}

/** The lines that engines/imports/steps.sh describes. */
function describeTargets(declared: readonly OwnedDatabase[], { databases }: ImportSpec): string {
  const rows: string[][] = [];
  for (const { name, owner, extensions, locale } of declared) {
    if (databases !== undefined && !Object.hasOwn(databases, name)) continue;
    const source = databases === undefined ? [] : [databases[name]];
    rows.push(['database', name, owner.name, ...source]);
    if (locale) rows.push(['locale', name, locale.provider, locale.name]);
    for (const extension of extensions.keys()) rows.push(['extension', name, extension]);
  }
  return rows.map((row) => row.join('\t')).join('\n');
}

function findMistakes(declared: readonly OwnedDatabase[], { databases }: ImportSpec): string[] {
  const names = declared.map(({ name }) => name);
  const pairs = Object.entries(databases ?? {});
  if (names.length === 0 || (databases !== undefined && pairs.length === 0)) {
    const instead = 'Declare one with addDatabase. If initialData has the option databases, name it there';
    return [explain('initialData has no database to import into', 'the data would have no owner', instead)];
  }
  return pairs.flatMap(([target, source]) => {
    if (!names.includes(target)) {
      const instead = `Write one of ${names.join(', ')} as the key, and its name in the source as the value`;
      return explain(`the databases of initialData name '${target}'`, 'no such database is declared', instead);
    }
    if (/^\P{Cc}+$/u.test(source)) return [];
    const wrong = `the source of '${target}' in initialData is ${JSON.stringify(source)}`;
    return explain(wrong, 'no database has that name', 'Write its name in the dump or on the server');
  });
}
