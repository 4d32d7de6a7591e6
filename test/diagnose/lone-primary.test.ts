/** Goal: a PostgreSQL without a synchronous standby is not settled. postgresql/strict-mode.suite.ts types the way out. */
import { diagnosisOf, expectValid } from './live';
import { commandsOf, promisedObjects, verdictsOf } from './promised';

interface Situation {
  /** The value in Patroni's store. */
  readonly strict?: boolean;
  /** Further changes of `patronictl edit-config`. */
  readonly edits?: object;
  readonly hasStandby?: boolean;
  /** The number of standbys that are not ready, the synchronous one last. */
  readonly down?: number;
  readonly commit?: string;
  readonly isOfEarlierRelease?: boolean;
}

function editJson(holder: any, key: string, edit: (value: any) => unknown): void {
  const value = JSON.parse(holder[key]);
  edit(value);
  holder[key] = JSON.stringify(value);
}

function diagnosed({ strict, edits, hasStandby = false, down = 0, commit, isOfEarlierRelease }: Situation) {
  const objects = promisedObjects('production');
  const find = (kind: string, name: string) =>
    objects.find((each) => each.kind === kind && each.metadata.name === name);
  const [set, sync] = [find('StatefulSet', 'orders'), find('ConfigMap', 'orders-sync').metadata.annotations];
  const revisions = objects.filter(({ kind }) => kind === 'ControllerRevision').map(({ data }) => data);
  const containers = [set, ...revisions].flatMap(({ spec }) => spec.template.spec.initContainers);
  for (const variable of containers.flatMap(({ env = [] }) => env).filter(({ name }) => name === 'SETTINGS')) {
    editJson(variable, 'value', (settings) => {
      settings.strict_from = isOfEarlierRelease ? undefined : 3;
      settings.postgresql.parameters.synchronous_commit = commit;
    });
  }
  editJson(find('ConfigMap', 'orders-config').metadata.annotations, 'config', (config) => {
    Object.assign(config, { synchronous_mode_strict: strict }, edits);
  });
  const other = ['orders-0', 'orders-1', 'orders-2'].find((name) => ![sync.leader, sync.sync_standby].includes(name));
  for (const { status } of [other, sync.sync_standby].slice(0, down).map((name) => find('Pod', name))) {
    status.conditions.find(({ type }: any) => type === 'Ready').status = 'False';
    for (const container of status.containerStatuses) container.ready = false;
  }
  set.status.readyReplicas = set.status.availableReplicas = 3 - down;
  // The last pod of the recording has only just become ready.
  delete set.spec.minReadySeconds;
  if (!hasStandby) delete sync.sync_standby;
  const diagnosis = diagnosisOf(objects);
  expectValid(diagnosis);
  const [{ state, what, why }] = diagnosis.sets;
  const wayOut = commandsOf(diagnosis).filter((command) => command.includes('synchronous_mode_strict'));
  return { state, text: [what, ...why].join('\n'), wayOut, verdicts: verdictsOf(diagnosis), primary: sync.leader };
}

test.each([0, 2])('commits wait while %d standbys are not ready, and none is synchronous', (down) => {
  const { state, text, wayOut, primary } = diagnosed({ strict: true, down });
  expect(state).not.toBe('SETTLED');
  expect(text).toContain('has no synchronous standby, so its commits wait');
  const command = `exec ${primary} -c postgresql .*-- patronictl edit-config --force --set synchronous_mode_strict=false$`;
  expect(wayOut).toEqual([expect.stringMatching(command)]);
});

test.each([0, 2])('after the way out, with %d standbys that are not ready, the primary commits alone', (down) => {
  const { state, text, wayOut } = diagnosed({ strict: false, down });
  expect(state).not.toBe('SETTLED');
  expect(text).toContain('commits alone');
  expect(wayOut).toEqual([]);
});

test.each<[string, Situation]>([
  ['a synchronous standby', { strict: true, hasStandby: true }],
  ['local commits', { strict: true, commit: 'local' }],
  ['synchronous_mode off', { strict: true, edits: { synchronous_mode: false } }],
  ['stored local commits', { strict: true, edits: { postgresql: { parameters: { synchronous_commit: 'local' } } } }],
  ['pods of release 1.7.0', { isOfEarlierRelease: true }],
])('with %s, no commit waits', (_, situation) => {
  expect(diagnosed(situation)).toMatchObject({ state: 'SETTLED', wayOut: [] });
});

test.each<[Situation, string]>([
  [{ strict: true }, 'broken'],
  [{ isOfEarlierRelease: true }, 'holds'],
])('with %j and one standby down, that writes survive the loss of a zone is %s', (situation, verdict) => {
  const { verdicts } = diagnosed({ ...situation, hasStandby: true, down: 1 });
  expect(verdicts['survives the loss of a zone']).toBe(verdict);
});
