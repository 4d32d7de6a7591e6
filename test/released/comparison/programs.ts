/** The programs that each release synthesizes: those of the engines, pages, examples and releases, and awkward ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as cdk8s from 'cdk8s';
import { ModuleKind, ScriptTarget, transpileModule } from 'typescript';
import { AWKWARD_PROGRAMS } from './awkward-programs';
import { Program } from './synthesis';
import * as kplus from '../../../src/constructs/kplus';
import { programsOf, ROOT, Snippet, snippets } from '../../docs/manual';
import { ENGINES } from '../../engines';
import { Descriptor, engineOf, Mode, secretsOf } from '../../engines/shared/descriptor';
import { backupClaim } from '../../engines/shared/synthesized';

/** Each level adds to the one before, so that earlier releases can run the first ones. */
const LEVELS = ['plain', 'with an application', 'with backups', 'with a restore and zones'];

function enginePrograms(descriptor: Descriptor, name: string, { options, isOpen, replicas = 3 }: Mode): Program[] {
  return LEVELS.map((title, level) => ({
    name: `${descriptor.name}, ${name}, ${title}`,
    isPartial: level < LEVELS.length - 1,
    run: ({ library, chart }) => {
      const hasDatabases =
        level >= 1 && !isOpen && (descriptor.applications !== undefined || descriptor.name === 'postgresql');
      const databases = hasDatabases ? [{ name: 'shop', credentialsSecretName: 'login' }] : undefined;
      const engine = engineOf(descriptor, { ...options, databases }, library.Engine);
      const claim = backupClaim();
      const hasBackups = descriptor.hasBackups ?? true;
      const database = new library.StatefulDatabase(chart, 'db', {
        engine,
        replicas,
        storage: cdk8s.Size.gibibytes(10),
        ...(!isOpen && secretsOf(descriptor)),
        metrics: level >= 1,
        backup: level >= 2 && hasBackups ? { claim, schedule: cdk8s.Cron.daily() } : undefined,
        clients: level >= 1 ? [kplus.Pods.select(chart, 'reports', { labels: { app: 'reports' } })] : undefined,
        restore:
          level >= 3 && hasBackups
            ? { claim, file: 'db-20260102T030000Z', objectStore: { path: 'backups', secretName: 'store' } }
            : undefined,
        zones: level >= 3 && engineOf(descriptor).supportsZones ? library.Zones.fromNode() : undefined,
      });
      if (hasDatabases)
        new kplus.Deployment(chart, 'api', {
          containers: [{ image: 'shop:42', envVariables: database.clientEnvironment('shop') }],
        });
    },
  }));
}

/** Runs TypeScript up to its first assertion, test or synthesis. It gets the names that the pages take for granted. */
function fromSource(name: string, source: string): Program {
  // No earlier release has GuardPolicies. Without it, the workloads write their own policies, which AnyStatefulSet cannot.
  const portable = source.includes('AnyStatefulSet') ? source : source.replace(/^new GuardPolicies\(.*$/m, '');
  const [constructs] = portable.split(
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
      const bucket = library.Bucket?.s3({ name: 'backups', region: 'eu-central-1' });
      code(
        load,
        {},
        { ...core, ...kplus, ...library, app: new App(), chart, backups: backupClaim(), bucket, __dirname },
      );
    },
  };
}

const fromFile = (path: string): Program => fromSource(path, readFileSync(join(ROOT, path), 'utf8'));

const FILES = [
  ...readdirSync(join(ROOT, 'examples'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /^[\w-]+\/(main|first-try)\.ts$/.test(path))
    // The shop imports the present library in a second file. The program of 1.3.0 has the same databases.
    .filter((path) => path !== 'shop/main.ts')
    .map((path) => `examples/${path}`),
  'test/released/0.0.0/program/main.cts',
  'test/released/1.1.0/adopted/main.ts.txt',
  'test/released/1.2.0/application/program.js.txt',
  'test/released/1.2.0/examples/postgresql.ts.txt',
  'test/released/1.2.0/examples/valkey.ts.txt',
];

/** No release connects other namespaces by itself, so that block would keep all of them from running its page. */
const isInOneNamespace = ({ text }: Snippet): boolean => !text.startsWith('for (const branch');
/** The examples of the queues need `Defaults.V1_4`, which no release has. The programs of their engines have `databases`. */
const runsWithEarlierDefaults = ({ page }: Snippet): boolean =>
  !/^reference\/engines\/(kafka|nats|rabbitmq)$/.test(page);
/** The recipes need options of `connect` that no release has. */
const isNoRecipe = ({ page }: Snippet): boolean => page !== 'how-to/run-an-application';
const BLOCKS = snippets('', 'typescript').filter(isInOneNamespace).filter(runsWithEarlierDefaults).filter(isNoRecipe);

export const PROGRAMS: readonly Program[] = [
  ...ENGINES.flatMap((descriptor) =>
    Object.entries<Mode>({ default: { options: {} }, ...descriptor.modes }).flatMap(([name, mode]) =>
      enginePrograms(descriptor, name, mode),
    ),
  ),
  ...programsOf(BLOCKS).map(({ page, text }, index) => fromSource(`${page}, program ${index}`, text)),
  ...FILES.map(fromFile),
  { ...fromFile('test/released/1.3.0/application/program.js.txt'), needsDefaults: true },
  ...AWKWARD_PROGRAMS,
];
