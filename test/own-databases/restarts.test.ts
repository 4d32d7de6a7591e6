/** Goal: a change restarts only what it must, and the plan says so. */
import { Yaml } from 'cdk8s';
import { asText, PRODUCTION, run } from './program';
import { SCRIPT_CODE } from '../../src/constructs/scripts/script-code';
import { losses } from '../../src/jest';
import { withoutMessages } from '../../src/manifest/scripts';
import { REFUSALS } from '../../src/refusals';
import { planText } from '../../src/report/plan/text';
import { ENGINES } from '../engines';
import { variantsOf } from '../engines/shared/variants';
import { changed, planOf } from '../plan/manifests';

const CODE = SCRIPT_CODE as Record<string, string>;
const MIGRATED = `${PRODUCTION}shop.migrate(api, { args: ['migrate'] });`;
const production = (): any[] => run(MIGRATED).objects;
const textOfPlan = (before: any[], after: any[]): string => planText(planOf(asText(before), asText(after)));

const podsOf = (objects: any[]): string[] =>
  objects.flatMap(({ kind, metadata, spec }) => {
    const template = spec?.template ?? spec?.jobTemplate;
    return template ? `${kind} ${metadata.name} ${JSON.stringify(template)}` : [];
  });

function addedLines(before: any[], after: any[]): string[] {
  const [old, next] = [before, after].map((objects) => Yaml.stringify(...objects).split('\n'));
  return next.filter((line) => !old.includes(line)).map((line) => line.trim());
}

/** Without the files that docs/how-to/update-the-library.md marks as generated. */
const reviewed = (objects: any[]): any[] =>
  objects.filter(({ kind, metadata }) => kind !== 'ConfigMap' || !/-(scripts|configuration)$/.test(metadata.name));

function reword(): void {
  for (const refusal of REFUSALS) jest.replaceProperty(refusal, 'problem', `Alas, "$it". ${refusal.problem}`);
  for (const [name, code] of Object.entries(CODE)) {
    jest.replaceProperty(CODE, name, code.replace(/(echo |print\(f?)["'](The|This|Waiting) /g, '$&very '));
  }
}

afterEach(() => jest.restoreAllMocks());

describe('reworded messages', () => {
  test.each(ENGINES)('change no pod of $name that has its scripts in ConfigMaps', (engine) => {
    const synthesize = () => variantsOf(engine).flatMap(({ objects }) => objects);
    const withoutInline = (objects: any[]) => podsOf(objects).filter((pod) => !pod.includes('From cdk8s-stateful'));
    const before = synthesize();
    reword();
    const after = synthesize();
    expect(JSON.stringify(after)).toContain('Alas');
    expect(withoutInline(before)).toContainEqual(expect.stringMatching(/^StatefulSet db /));
    expect(withoutInline(after)).toEqual(withoutInline(before));
  });

  test('are one line in a review, and the plan asks for no restart', () => {
    const before = production();
    reword();
    expect(addedLines(reviewed(before), reviewed(production()))).toHaveLength(1);
    const text = textOfPlan(before, production());
    expect(text).toContain('cdk8s-stateful is updated');
    expect(text).not.toMatch(/restart|annotation/);
  });
});

describe('changed code', () => {
  test.each([
    ['echo "SELECT 1 FROM a"', 'a"', 'b"'],
    ["echo 'The line of a file.' > file", 'line', 'row'],
    ["echo 'The input of a program.' | program", 'input', 'text'],
    ['echo "The size is $(size one)."', 'one', 'two'],
    ['echo "The size is $szie."', 'szie', 'size'],
    ['echo "The end." >&2; exit 1', '1', '0'],
    ['echo "$user reset on"', 'on', 'off'],
    ['refuse "Refused (one): Words."', 'one', 'two'],
  ])('is not taken for a message: %s', (line, from, to) => {
    const codeOf = (text: string) => withoutMessages(`# From cdk8s-stateful, src/constructs/engines/a.sh\n${text}\n`);
    expect(codeOf(line.replace(from, to))).not.toBe(codeOf(line));
  });

  test.each([
    [/^valkey\//, []],
    [/^postgresql\/failover\//, ['StatefulSet orders']],
    [/^postgresql\/continuous\/request-backup/, ['CronJob orders-backup']],
  ])('of %s replaces %j, with at most ten lines to review', (names, replaced) => {
    const before = production();
    for (const name of Object.keys(CODE)) if (names.test(name)) jest.replaceProperty(CODE, name, `${CODE[name]}\nx=1`);
    const after = production();
    const pods = podsOf(after).filter((pod) => !podsOf(before).includes(pod));
    expect(pods.map((pod) => pod.split(' {')[0])).toEqual(replaced);
    expect(2 * addedLines(reviewed(before), reviewed(after)).length).toBeLessThanOrEqual(10);
    expect(textOfPlan(before, after)).not.toContain('annotation');
  });
});

describe.each(['', 'standalone: true,'])('a parameter of PostgreSQL with { %s }', (mode) => {
  const DATABASE = `new StatefulDatabase(chart, 'db', { replicas: ${mode ? 1 : 3},
    storage: Size.gibibytes(1), engine: Engine.postgresql({ version: '17', ${mode} parameters: {} }) });`;
  const having = (parameters: object): any[] => run(changed(DATABASE, '{}', JSON.stringify(parameters))).objects;

  test('is one line of a file if it can be reloaded', () => {
    const [before, after] = [having({}), having({ work_mem: '16MB' })];
    expect(podsOf(after)).toEqual(podsOf(before));
    expect(addedLines(before, after)).toEqual(['parameters.work_mem: 16MB', "work_mem = '16MB'"]);
    expect(textOfPlan(before, after)).toContain('parameters.work_mem: not set -> 16MB');
    for (const text of [textOfPlan(before, after), textOfPlan(after, before)]) {
      expect(text).toMatch(/reload +is enough for work_mem/);
      expect(text).toContain('without a restart');
    }
  });

  test('is told from one that needs a restart', () => {
    const text = textOfPlan(having({}), having({ work_mem: '16MB', max_connections: '200' }));
    expect(text).toMatch(/reload +is enough for work_mem\n +restart +applies max_connections/);
  });

  test.each([
    { Shared_Buffers: '1GB' },
    { 'pg_stat_statements.max': '100' },
    { session_preload_libraries: 'auto_explain' },
    { work_mem: '$(MEMORY)' },
    { work_mem: '${MEMORY}' },
    { log_line_prefix: 'a\nfsync = off' },
  ])('stays in the pod template: %j', (parameters) => {
    expect(podsOf(having(parameters))).not.toEqual(podsOf(having({})));
  });

  test('is still checked, and counts for the losses', () => {
    const plan = planOf(asText(having({})), asText(having({ work_mem: '16Mi' })));
    expect(plan.exitCode).toBe(1);
    expect(planText(plan).replace(/\s+/g, ' ')).toContain("does not take a parameter: work_mem is '16Mi'");
    expect(losses(having({ synchronous_commit: 'off' }))).not.toEqual(losses(having({})));
  });
});
