/** The programs that two releases are compared by: those of the engines, pages and examples, and awkward ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as cdk8s from 'cdk8s';
import { ModuleKind, ScriptTarget, transpileModule } from 'typescript';
import { applicationIn } from '../../applications/application';
import { AWKWARD_PROGRAMS } from './awkward-programs';
import { Program } from './synthesis';
import * as kplus from '../../../src/constructs/kplus';
import { programsOf, ROOT, snippets } from '../../docs/manual';
import { ENGINES } from '../../engines';
import { Descriptor, engineOf, Mode, secretsOf, declare, hasLogins, optionsFor } from '../../engines/shared/descriptor';
import { backupClaim } from '../../engines/shared/synthesized';

const SHOP = { name: 'shop', credentialsSecretName: 'login' };

/** Each level adds to the one before. */
const LEVELS = ['plain', 'with an application', 'with backups', 'with a restore and zones'];

function enginePrograms(descriptor: Descriptor, name: string, { options, isOpen, replicas = 3 }: Mode): Program[] {
  return LEVELS.map((title, level) => ({
    name: `${descriptor.name}, ${name}, ${title}`,
    isPartial: level < LEVELS.length - 1,
    run: ({ library, chart }) => {
      const { Backups, Credentials, Engine, InitialData, StatefulDatabase, Zones } = library;
      const hasApplication = level >= 1 && !isOpen && hasLogins(descriptor);
      const claim = backupClaim();
      const { hasBackups = true } = descriptor;
      const file = 'db-20260102T030000Z';
      const database = new StatefulDatabase(chart, 'db', {
        engine: engineOf(descriptor, { ...options, ...(hasApplication && optionsFor(descriptor, SHOP)) }, Engine),
        replicas,
        storage: cdk8s.Size.gibibytes(10),
        ...(!isOpen && secretsOf(descriptor, 'passwords', Credentials)),
        metrics: level >= 1,
        metricsClients:
          level >= 1 ? [kplus.Namespaces.select(chart, 'prometheus', { names: ['monitoring'] })] : undefined,
        backups: level >= 2 && hasBackups ? Backups.toClaim(claim) : undefined,
        clients: level >= 1 ? [kplus.Pods.select(chart, 'reports', { labels: { app: 'reports' } })] : undefined,
        initialData: level >= 3 && hasBackups ? InitialData.fromBackupsInClaim(claim, { file }) : undefined,
        zones: level >= 3 && engineOf(descriptor, options).supportsZones ? Zones.fromNode() : undefined,
      });
      if (!hasApplication) return;
      const api = new kplus.Deployment(chart, 'api', { containers: [{ image: 'shop:42' }] });
      declare(descriptor, database, SHOP, Credentials).connect(api);
    },
  }));
}

/** Runs TypeScript up to its first assertion, test or synthesis. It gets the names that the pages take for granted. */
function fromSource(name: string, source: string): Program {
  const [constructs] = source.split(
    /^(?:const assertions|Proof\.|app\.synth|exports\.|expect\b|test\(|if \(require\.main)/m,
  );
  const { outputText } = transpileModule(constructs, {
    compilerOptions: { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 },
  });
  const code = new Function('require', 'exports', 'given', `with (given) {\n${outputText}\n}`);
  return {
    name,
    run: ({ library, chart, App, Chart }) => {
      const core = { ...cdk8s, App, Chart, Testing: { app: () => new App(), chart: () => chart } };
      const load = (path: string): unknown => {
        if (/^cdk8s-stateful|\/src$/.test(path)) return library;
        return path === 'cdk8s' ? core : jest.requireActual(path);
      };
      const bucket = library.Bucket.s3({ name: 'backups', region: 'eu-central-1' });
      code(
        load,
        {},
        {
          ...core,
          ...kplus,
          ...library,
          app: new App(),
          chart,
          backups: backupClaim(),
          bucket,
          application: applicationIn(chart),
          __dirname,
        },
      );
    },
  };
}

const fromFile = (path: string): Program => fromSource(path, readFileSync(join(ROOT, path), 'utf8'));

const EXAMPLES = readdirSync(join(ROOT, 'examples'), { recursive: true, encoding: 'utf8' })
  .filter((path) => /^[\w-]+\/(main|first-try)\.ts$/.test(path))
  // The shop imports the present library in a second file. The stored program has the same databases.
  .filter((path) => path !== 'shop/main.ts')
  .map((path) => `examples/${path}`);

const BLOCKS = snippets('', 'typescript');

export const PROGRAMS: readonly Program[] = [
  ...ENGINES.flatMap((descriptor) =>
    Object.entries<Mode>({ default: { options: {} }, ...descriptor.modes }).flatMap(([name, mode]) =>
      enginePrograms(descriptor, name, mode),
    ),
  ),
  ...programsOf(BLOCKS).map(({ page, text }, index) => fromSource(`${page}, program ${index}`, text)),
  ...[...EXAMPLES, 'test/released/1.7.0/application/program.js.txt'].map(fromFile),
  ...AWKWARD_PROGRAMS,
];
