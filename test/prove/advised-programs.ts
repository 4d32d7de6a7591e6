/** Programs into which a test writes the code of some advice. */
import { join } from 'path';
import * as cdk8s from 'cdk8s';
import * as ts from 'typescript';
import * as library from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { runProgram } from '../docs/program';

/** The places of a program. Each has properties or statements, and a later property replaces an earlier one of its name. */
export type Places = { readonly [place in Place]?: readonly string[] };
type Place = 'props' | 'retention' | 'spread' | 'pod' | 'container' | 'user' | 'probe' | 'volume' | 'statements';

const PLACES: { readonly [place in Place]: string } = {
  props:
    'replicas antiAffinity disruptionBudget topologySpreadConstraints podManagementPolicy updateStrategy service guards' +
    ' ordinalsStart terminationGracePeriod dns podMetadata enableServiceLinks revisionHistoryLimit minReady' +
    ' securityContext clients defaultDeny backups zones accounts serviceAccount metadata',
  retention: 'whenScaled whenDeleted',
  spread: 'whenUnsatisfiable',
  pod: 'user fsGroup fsGroupChangePolicy',
  container: 'resources image envVariables readiness liveness',
  user: 'ensureNonRoot',
  probe: 'timeoutSeconds periodSeconds failureThreshold',
  volume: 'storageClassName defaultMode',
  statements: '',
};

const nameOf = (code: string): string => /^\w+(?=: )/.exec(code)?.[0] ?? code;

/** The code from the start of a text to the first space or punctuation outside of brackets. */
function expressionIn(text: string): string {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/'[^']*'|[[\](){}]|[,;:.]?(?: |$)/g)) {
    if ('[({'.includes(token || ' ')) depth++;
    else if ('])}'.includes(token || ' ')) depth--;
    else if (depth === 0 && !token.startsWith("'")) return text.slice(0, index);
  }
  return text;
}

const START =
  /\b(?:(?<=(?:write|add|and|with|such as|before it|\),) )[a-z]\w+: |const claim = |(?=container\.|workload\.|Secret\.))/;

/** The pieces of code in a sentence. */
export function codeIn(advice: string): string[] {
  const found = START.exec(advice);
  if (found === null) return [];
  const rest = advice.slice(found.index + found[0].length);
  const expression = expressionIn(rest);
  return [found[0] + expression, ...codeIn(rest.slice(expression.length))];
}

/** @throws if a piece of code is no property of a construct */
export function withAdvice(places: Places, advice: string): Places {
  return codeIn(advice).reduce((known, code) => {
    const name = nameOf(code);
    const names = Object.keys(PLACES) as Place[];
    const place = name === code ? 'statements' : names.find((each) => PLACES[each].split(' ').includes(name));
    if (place === undefined) throw new Error(`${name} is no property of a construct: ${advice}`);
    return { ...known, [place]: [...(known[place] ?? []), code] };
  }, places);
}

function object(...properties: readonly string[]): string {
  return `{ ${[...new Map(properties.map((code) => [nameOf(code), code])).values()].join(', ')} }`;
}

const nested = (name: string, properties: readonly string[] = []): string[] =>
  properties.length === 0 ? [] : [`${name}: ${object(...properties)}`];

function commonProps({ props = [], retention, spread, pod }: Places): string[] {
  const spreads = spread && `topologySpreadConstraints: [${object('topology: Topology.ZONE', ...spread)}]`;
  return [
    'replicas: 3',
    ...nested('persistentVolumeClaimRetentionPolicy', retention),
    ...nested('securityContext', pod),
    ...(spreads === undefined ? [] : [spreads]),
    ...props,
  ];
}

export function workloadProgram(places: Places): string {
  const { container = [], user, probe = [], volume = [], statements = [] } = places;
  const [modes, classes] = [true, false].map((is) => volume.filter((code) => code.startsWith('defaultMode') === is));
  const addsClaim = statements.some((code) => code.startsWith('const claim'));
  const needsClaim = classes.length > 0 || statements.some((code) => /, claim\b/.test(code));
  const readiness = `readiness: Probe.fromCommand(['check'], ${object(...probe)})`;
  return [
    `const workload = new StatefulWorkload(chart, 'db', ${object(...commonProps(places))});`,
    `const container = workload.addContainer(${object("image: 'server:1.0'", readiness, ...nested('securityContext', user), ...container)});`,
    ...(needsClaim && !addsClaim
      ? [`const claim = workload.addClaim('data', ${object('storage: Size.gibibytes(1)', ...classes)});`]
      : []),
    ...modes.map((mode) => `Volume.fromSecret(chart, 'key', Secret.fromSecretName(chart, 'tls', 'tls'), { ${mode} });`),
    ...statements.map((code) => `${code};`),
  ].join('\n');
}

export function databaseProgram(places: Places): string {
  const { container = [], volume = [], statements = [] } = places;
  const own = ["engine: Engine.postgresql({ version: '17' })", 'storage: Size.gibibytes(1)'];
  const props = object(...own, ...commonProps(places), ...container, ...volume);
  return [`const workload = new StatefulDatabase(chart, 'db', ${props});`, ...statements].join('\n');
}

const BUCKET = "const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });";

export function objectsOf(program: string): object[] {
  const chart = new cdk8s.Chart(cdk8s.Testing.app(), 'shop');
  new library.GuardPolicies(chart, 'guards');
  runProgram(`${BUCKET}\n${program}`, { ...cdk8s, ...kplus, ...library, chart });
  return chart.toJson();
}

/** The compiler's errors for the programs, each with its program. */
export function typeErrorsOf(programs: readonly string[]): string[] {
  const imported = new Set<string>();
  const imports = Object.entries({ '../../src': library, 'cdk8s': cdk8s, 'cdk8s-plus-28': kplus }).map(
    ([from, all]) => {
      const names = Object.keys(all).filter((name) => /^[A-Z]/.test(name) && !imported.has(name) && imported.add(name));
      return `import { ${names.join(', ')} } from '${from}';`;
    },
  );
  const head = [...imports, 'declare const chart: Chart;', BUCKET].join(' ');
  const text = [head, ...programs.map((program) => `{ ${program.replaceAll('\n', ' ')} }`)].join('\n');
  const path = join(__dirname, 'advised-program.ts');
  const options = { strict: true, skipLibCheck: true, module: ts.ModuleKind.Node16, target: ts.ScriptTarget.ES2022 };
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (name) => (name === path ? text : readFile(name));
  const program = ts.createProgram([path], options, host);
  const file = program.getSourceFile(path)!;
  return [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)].map(
    ({ start, messageText }) =>
      `${ts.flattenDiagnosticMessageText(messageText, ' ')} ${programs[file.getLineAndCharacterOfPosition(start!).line - 1]}`,
  );
}
