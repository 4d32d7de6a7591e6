/** The page of an image for `explain`: every fact that `src/images` has about it, with its source. */
import { wrap } from './format/layout';
import { inProse } from '../base/format';
import { READY_SELF } from '../cluster/problem';
import { type Engine, engineOf } from '../images';
import { imageFactsOf, userOf } from '../images/data-folders';
import type { LastingSetting, UpgradeRule } from '../images/engine';
import type { DataFolder, ImageFacts } from '../images/image';
import { amd64OnlyOf } from '../images/processors';
import { releaseOf } from '../images/reference';
import { withdrawalOf } from '../images/registries';
import { upgradePath } from '../images/upgrades';

type Row = readonly [label: string, text: string, source?: string];

/** One row if the fact is known. */
const rowOf = <T>(fact: T | undefined, row: (fact: T) => Row): Row[] => (fact === undefined ? [] : [row(fact)]);

const INDENT = 14;

/** Undefined if nothing is known about the image. */
export function imageText(image: string): string | undefined {
  const container = { name: '', image };
  const engine = engineOf(container);
  const facts = imageFactsOf(container);
  const rows = [
    ...rowOf(withdrawalOf(image), ({ why, instead, source }) => ['registry', `${why}; it is now ${instead}`, source]),
    ...rowOf(amd64OnlyOf(container), ({ before, source }) => [
      'processors',
      `amd64 only${before === undefined ? '' : `; arm64 too from ${before} on`}`,
      source,
    ]),
    ...(facts === undefined ? [] : imageRows(image, facts)),
    ...(engine === undefined ? [] : [...needRows(engine, image), ...memberRows(engine), ...dataRows(engine, image)]),
  ];
  if (engine === undefined && rows.length === 0) return undefined;
  const lines = rows.flatMap(([label, text, source], index) => [
    ...wrap(text, `  ${label === rows[index - 1]?.[0] ? '' : label}`.padEnd(INDENT)),
    ...(source === undefined || source === rows[index + 1]?.[2] ? [] : wrap(`[${source}]`, ' '.repeat(INDENT))),
  ]);
  const unknown = facts === undefined ? ['', 'The directories and the user of this image are not known.'] : [];
  return [`${image}${engine === undefined ? '' : `: ${engine.name}`}`, '', ...lines, ...unknown, ''].join('\n');
}

function folderText({ path, holds, volume, otherwise, movedBy = [] }: DataFolder): string {
  return [
    `${path === '' ? 'no default directory' : path}${holds === undefined ? '' : ` for ${holds.replace(/,$/, '')}`}`,
    ...(otherwise === undefined ? [] : [`${otherwise.path} ${otherwise.when}`]),
    ...(volume === undefined ? [] : [`mount the PVC at ${volume} or below`]),
    ...(movedBy.length === 0 ? [] : [`moved by ${movedBy.join(', ')}`]),
  ].join('; ');
}

function imageRows(image: string, facts: ImageFacts): Row[] {
  const { source, folders, writes = [], requires = [], startsAsRoot } = facts;
  const user = userOf({ name: '', image });
  return [
    ...folders.map((folder): Row => ['data', folderText(folder), source]),
    ...rowOf(facts.refuses, (path) => ['data', `it does not start with a volume at ${path}`, source]),
    ...rowOf(facts.wantsEmpty, ({ why }) => [
      'data',
      `not in the root of an ext4 volume, which has lost+found: ${why}`,
      source,
    ]),
    ...rowOf(facts.privateFolder, (fact) => [
      'data',
      'its user must own the directory, and no group may write to it',
      fact.source,
    ]),
    ...rowOf(facts.folderPerName, (fact) => [
      'data',
      'in a subfolder with the name of the server,' + ` ${fact.variables[0]}`,
      fact.source,
    ]),
    ...rowOf(facts.onlyItsOwn, (why) => ['data', why, source]),
    ...rowOf(user, (id) => [
      'user',
      `${id}; ${startsAsRoot ? 'it starts as root, and takes the data directory' : 'a disk needs an fsGroup'}`,
      source,
    ]),
    ...rowOf(facts.movingTag?.matches.test(image) ? facts.movingTag : undefined, (tag) => ['tag', tag.why, tag.source]),
    ...writes.map((write): Row => ['writes', `${write.what} to ${write.path}`, write.source]),
    ...requires.map((require): Row => [
      'requires',
      `${require.oneOf.join(' or ')}, on an empty volume`,
      require.source,
    ]),
    ...(facts.refusesValues ?? []).map((row): Row => [
      'refuses',
      `some values of ${row.variable}: ${row.why}`,
      row.source,
    ]),
    ...rowOf(facts.ignores, ({ variables, source: from }) => ['ignores', Object.keys(variables).join(', '), from]),
  ];
}

const needRows = (engine: Engine, image: string): Row[] => [
  ...(engine.memory ?? []).map(({ settings, isHeap, source }): Row => [
    'memory',
    `${settings.join(' or ')} sets ${isHeap ? 'the heap' : 'a buffer'}, beside which it needs more`,
    source,
  ]),
  ...rowOf(engine.defaultHeap, ({ size, variable, source }) => [
    'memory',
    `a heap of ${size}, unless ${variable} is set`,
    source,
  ]),
  ...rowOf(engine.sharedMemory, ({ why, source }) => ['memory', `with 64 MiB in /dev/shm, ${why}`, source]),
  ...rowOf(engine.mapCount, ({ least, instead, source }) => [
    'kernel',
    `vm.max_map_count of ${least}, unless ${instead.name} is ${instead.value}`,
    source,
  ]),
  ...rowOf(engine.privateFile, ({ what, allowsGroup, source }) => [
    'files',
    `its ${what} must have the mode ${allowsGroup ? '0640' : '0600'} or less`,
    source,
  ]),
  ...(engine.rewrites ?? []).map(({ what, source }): Row => ['files', `it rewrites ${what}`, source]),
  ...rowOf(engine.reloadCertificates, ({ command, source }) => [
    'files',
    `it reads renewed certificates after ${command}`,
    source,
  ]),
  ...(engine.refusedVariables ?? [])
    .filter((each) => each.image.test(image))
    .map(({ name, why, source }): Row => ['refuses', `${name}: ${why}`, source]),
  ...rowOf(engine.ipv6, ({ instead, source }) => ['IPv6', `listens with ${instead}`, source]),
  ...rowOf(engine.slowCommands, ({ names, why, source }) => [
    'probes',
    `${inProse(names)} ${names.length === 1 ? 'starts' : 'start'} ${why}, and one second is too short`,
    source,
  ]),
];

const portsText = (ports: { readonly [purpose: string]: number }): string =>
  Object.entries(ports)
    .map(([purpose, port]) => `${port} (${purpose})`)
    .join(', ');

function memberRows(engine: Engine): Row[] {
  const { source, probes = [] } = engine;
  const needsOthers = probes.filter(({ model }) => model !== READY_SELF).map(({ why }) => why);
  return [
    ...rowOf(needsOthers[0], (why): Row => ['probes', `some wait for other members: ${why}`, source]),
    ...rowOf(engine.failsInRecovery, () => ['probes', 'the usual probes fail while it replays its log', source]),
    ...rowOf(engine.clientPorts, (ports) => ['ports', `for clients: ${portsText(ports)}`, source]),
    ...rowOf(engine.memberPorts, (ports) => ['ports', `for members only: ${portsText(ports)}`, source]),
    ...rowOf(engine.quorum, (when) => [
      'members',
      `${when.if === undefined ? 'writes need' : 'if they vote, they need'} a majority`,
      source,
    ]),
    ...rowOf(engine.replicates, () => [
      'members',
      'replicas are separate servers unless replication is configured',
      source,
    ]),
    ...rowOf(engine.members, ({ why }) => ['members', why, source]),
    ...rowOf(engine.leave, (leave) => ['members', `to remove some: ${leave}`, source]),
    ...rowOf(engine.memberId, (id) => ['members', `each needs its own value of ${id.settings.join(', ')}`, id.source]),
    ...rowOf(engine.nodeNames, (names) => [
      'members',
      `names in ${inProse(names.variables)} are not looked up`,
      names.source,
    ]),
    ...rowOf(engine.byHand, (hand) => ['recovery', `if ${hand.event}, ${hand.effect}: ${hand.action}`, hand.source]),
  ];
}

const LASTING: { readonly [kind in LastingSetting['ifChanged']]: string } = {
  ignored: 'read for an empty volume only',
  refused: 'must stay the same for the data',
  splits: 'must be the same for all members',
};

const dataRows = (engine: Engine, image: string): Row[] => [
  ...rowOf(engine.shutdown, ({ seconds, otherwise, source }) => [
    'shutdown',
    `with less than ${seconds} seconds, ${otherwise}`,
    source,
  ]),
  ...rowOf(engine.onFileShares, ({ why, source }) => ['storage', `no network file system: ${why}`, source]),
  ...(engine.lastingSettings ?? []).map(({ what, ifChanged, source }): Row => [
    'settings',
    `${what}: ${LASTING[ifChanged]}`,
    source,
  ]),
  ...rowOf(engine.standbySettings, ({ names, source }) => [
    'settings',
    `${inProse(names)}: not lower on a standby`,
    source,
  ]),
  ...(engine.upgrades === undefined ? [] : upgradeRows(engine.upgrades, releaseOf(image))),
  ...(engine.removedSettings ?? [])
    .filter((setting) => setting.image?.test(image) ?? true)
    .map(({ since, why, instead, source }): Row => ['upgrade', `to ${since}: ${why}; ${instead}`, source]),
];

function upgradeRows(rule: UpgradeRule, release: readonly number[] | undefined): Row[] {
  const { up, down, end, source } = rule;
  const steps = release === undefined ? [] : upgradePath(rule, release);
  const way =
    up?.instead ??
    (steps.length === 0 ? 'no release is known that has to come first' : `through ${steps.join(', then ')}`);
  return [
    ...rowOf(up, ({ otherwise }) => ['upgrade', `${way}; otherwise ${otherwise}`, source]),
    ...rowOf(end, (command) => ['upgrade', `after each one: ${command}`, source]),
    ...rowOf(down, (effect) => ['downgrade', effect, source]),
  ];
}
