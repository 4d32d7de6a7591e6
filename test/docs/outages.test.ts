/**
 * Goal: the steps for an outage show the commands that the pods print. Method: fill in each refusal with the values in
 * the synthesized scripts of the page's database. test/durability and the engines' suites type the printed commands.
 */
import { dirname } from 'path';
import { pageNames, snippet, snippets, textOf } from './manual';
import { synthesized } from './program';
import { outOfService } from '../../src/diagnose/causes/deletion';
import { findRefusal } from '../../src/refusals';
import { placeholderFor, VARIABLE } from '../../src/refusals/refusal';
import { joinLines } from '../engines/shared/scripts';

/** By the placeholders on the page of refusals. */
type Values = Readonly<Record<string, string>>;

function printedCommands(id: string, values: Values): string[] {
  const fill = (variable: string): string => values[placeholderFor(variable)] ?? variable;
  return findRefusal(id)!.steps.map(({ command = '' }) => command.replace(VARIABLE, fill));
}

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return Object.values(value ?? {}).flatMap(stringsIn);
}

/** The example of an engine's page, with further options of the engine. */
class Database {
  private readonly objects: any[];
  private readonly pod: any;
  private readonly text: string;

  constructor(engine: string, options = '') {
    const [{ text }] = snippets(`reference/engines/${engine}`, 'typescript');
    this.objects = synthesized(text.replace('({ version', `({ ${options} version`));
    this.pod = this.objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
    this.text = joinLines(stringsIn(this.objects).join('\n'));
  }

  /** The first group of a pattern in the scripts and settings. */
  public find(pattern: RegExp): string {
    const match = pattern.exec(this.text);
    if (!match) throw new Error(`The manifests lack ${pattern}`);
    return match[1];
  }

  public variable(name: string, container?: string): string {
    const containers = this.objects.flatMap(({ spec }) => spec?.template?.spec.containers ?? []);
    const wanted = container ?? this.container().name;
    const variables: any[] = containers.find((each) => each.name === wanted).env;
    return variables.find((variable) => variable.name === name).value;
  }

  /** The folder in which a container has a script. */
  public folderOf(script: string, container?: string): string {
    const mounts: any[] = this.container(container).volumeMounts;
    return dirname(mounts.find(({ subPath }) => subPath === script).mountPath);
  }

  public expectPrinted(id: string, shown: string, values: Values): void {
    expect(this.find(new RegExp(`Refused \\((${id})\\)`))).toBe(id);
    expect(printedCommands(id, values)).toContain(shown.trim());
    expect(this.container(/ -c (\S+)/.exec(shown)?.[1])).toBeDefined();
  }

  /** Without a name, kubectl takes the first. */
  private container(name: string = this.pod.containers[0].name): any {
    const { containers, initContainers = [] } = this.pod;
    return [...containers, ...initContainers].find((container) => container.name === name);
  }
}

test.each([
  ['kafka', 'events-0', snippet('reference/engines/kafka', 'empty-voter')],
  ['mongodb', 'shop-1', snippet('reference/engines/mongodb', 'empty-voter')],
  ['rabbitmq', 'work-1', snippet('reference/engines/rabbitmq', 'empty-voter')],
  ['zookeeper', 'coordination-0', snippet('reference/engines/zookeeper', 'empty-voter')],
])('%s: an empty server votes', (engine, POD_NAME, shown) => {
  const database = new Database(engine);
  const argument = database.find(/await_other_voters "?([^\s"]+)/);
  const OVERRIDE = argument.replace('$log', () => database.find(/\blog=\S*:-([\w/]+)/));
  database.expectPrinted('empty-voter', shown, { POD_NAME, OVERRIDE });
});

test.each([
  ['mariadb', snippet('reference/engines/mariadb', 'members-silent')],
  ['mysql', snippet('reference/engines/mysql', 'members-silent')],
])('%s: the servers start without a lost one', (engine, shown) => {
  const database = new Database(engine);
  const OVERRIDE = database.find(/\boverride=(\S+)/);
  const CONTAINER = database.find(/\bcontainer=(\S+)/);
  database.expectPrinted('members-silent', shown, { POD_NAME: 'shop-0', OVERRIDE, CONTAINER });
});

test.each([
  ['valkey', 'sentinel: false,', snippet('how-to/recover-a-database', 'take-over-valkey')],
  ['mysql', 'asynchronous: true,', snippet('how-to/recover-a-database', 'take-over-mysql')],
  ['mariadb', 'asynchronous: true,', snippet('how-to/recover-a-database', 'take-over-mysql')],
])('%s: the primary takes over from a replica', (engine, options, shown) => {
  const database = new Database(engine, options);
  const TAKE_OVER = database.find(/\btake_over="(.+)"/).replace('$here', database.folderOf('take-over.sh'));
  database.expectPrinted('primary-behind', shown, { POD_NAME: 'orders-0', TAKE_OVER });
});

test('a diverged server gives up its data', () => {
  const shown = snippet('how-to/recover-a-database', 'other-history');
  new Database('mysql', 'asynchronous: true,').expectPrinted('other-history', shown, { POD_NAME: 'orders-2' });
});

test('Kafka elects a replica', () => {
  const shown = snippet('reference/engines/kafka', 'kafka-copies-away');
  new Database('kafka').expectPrinted('kafka-copies-away', shown, { POD_NAME: 'events-0' });
});

test('Valkey goes on without a majority', () => {
  const database = new Database('valkey');
  const promote = snippet('reference/engines/valkey', 'no-successor', { 'sessions-1': 'POD' });
  database.expectPrinted('no-successor', promote, { HERE: database.folderOf('take-over.sh', 'sentinel') });

  const join = snippet('reference/engines/valkey', 'sentinels-silent');
  const OVERRIDE = database.find(/\boverride=(\S+)/).replace('$memory', database.find(/^memory=(\S+)/m));
  database.expectPrinted('sentinels-silent', join, { POD_NAME: 'sessions-0', OVERRIDE });

  const confirm = snippet('reference/engines/valkey', 'primary-unconfirmed');
  const CONSENT = database.find(/\bconsent=(\S+)/).replace('$memory', database.find(/^memory=(\S+)/m));
  database.expectPrinted('primary-unconfirmed', confirm, { POD_NAME: 'sessions-0', CONSENT });
});

test.each([
  ['data-lost', 'orders-0', snippet('how-to/recover-a-database', 'restart-servers')],
  ['data-lost', 'orders-0', snippet('how-to/recover-a-database', 'start-empty')],
])('PostgreSQL: %s', (id, POD_NAME, shown) => {
  const database = new Database('postgresql');
  database.expectPrinted(id, shown, { POD_NAME, SERVER_LABELS: database.variable('LABELS', 'record') });
});

test.each([
  ['members-silent', snippet('reference/engines/postgresql', 'members-silent')],
  ['no-primary-to-copy', snippet('reference/engines/postgresql', 'no-primary-to-copy')],
  ['no-primary-to-copy', snippet('how-to/recover-a-database', 'no-primary-to-copy')],
  ['failover-upgrade-taken-back', snippet('reference/engines/postgresql', 'failover-upgrade-taken-back')],
])('PostgreSQL with failover: %s', (id, shown) => {
  const database = new Database('postgresql', "failover: {}, upgradeFrom: { version: '16' },");
  const folder = dirname(database.variable('PASSFILE'));
  const file = database.find(/OVERRIDE = WRITTEN\.with_name\('(.+)'\)/);
  const label = database.find(/"scope_label": ?"(.+?)"/);
  database.expectPrinted(id, shown, {
    POD_NAME: 'orders-0',
    NAME: 'orders',
    CONTAINER: database.find(/\bcontainer='(\w+)'/),
    OVERRIDE: `${folder}/${file}`,
    LABELS: `${label}=orders`,
  });
});

test('the statement that hands a database over is the one that PostgreSQL logs', () => {
  const hint = new Database('postgresql').find(/To hand it over with all objects: (.+?)'/);
  const statement = hint.replace('%I', 'shop').replace('%L', "'migrator'");
  expect(snippet('how-to/declare-databases-and-roles', 'ALTER DATABASE').trim()).toBe(statement);
});

test.each(snippets('reference/engines/', 'sh', 'kubectl describe'))('$page: $text', ({ page, text }) => {
  const [, name] = /new StatefulDatabase\(chart, '(\w+)'/.exec(textOf(page))!;
  expect(printedCommands('members-silent', { SILENT: `${name}-2` })).toContain(text);
});

test('the taint for a lost node is the one that `diagnose` advises', () => {
  expect(outOfService('NODE').commands).toEqual([snippet('how-to/unstick-a-rollout', 'kubectl taint')]);
});

test('each refusal that a page quotes exists', () => {
  const quoted = pageNames().flatMap((page) => textOf(page).match(/(?<=Refused \()[a-z-]+/g) ?? []);
  expect(quoted.filter((id) => !findRefusal(id))).toEqual([]);
});
