/** Goal: the refuter calls a tick false only if an event contradicts its words, and an operation stuck only at rest. */
import { countsOf } from '../../conformance/refuter/coverage';
import { falseTicks, playedTicks, ticksOf } from '../../conformance/refuter/judge';
import { Rest } from '../../conformance/refuter/rest';
import { awaitsEvictedPod } from '../../conformance/refuter/stage';
import { inRealOrder } from '../../conformance/refuter/steps';

const tick = (guarantee: string, text: string, more = {}): any => ({ guarantee, text, status: 'proved', ...more });
const answer = (...statements: any[]) => ticksOf({ summary: { statements }, cells: [] });

test.each([
  ['updates finish', {}, ['"updates finish", but it hangs']],
  ['updates finish', { exceptions: ['a lost node'] }, ['"updates finish", but it hangs']],
  ['updates finish', { exceptions: ['a broken first install'] }, []],
  ['updates finish', { status: 'unknown' }, []],
  ['scale-downs finish', {}, []],
])('%s with %j', (text, more, expected) => {
  const violation = {
    guarantees: ['converges'],
    words: ['update'],
    exception: 'first install',
    event: 'it hangs',
    isBroken: true,
  };
  expect(falseTicks(answer(tick('converges', text, more)), [violation])).toEqual(expected);
});

test('an event with two possible causes contradicts only both ticks together', () => {
  const violations = [{ guarantees: ['fits', 'binds'], event: 'a pod waits', isBroken: true }];
  const ticks = [tick('fits', 'pods fit'), tick('binds', 'PVCs bind')];
  expect(falseTicks(answer(ticks[0]), violations)).toEqual([]);
  expect(falseTicks(answer(...ticks), violations)).toEqual(['"pods fit; PVCs bind", but a pod waits']);
});

test('a tick counts as played only if an event could have contradicted it', () => {
  const ticks = ['updates finish', 'scale-downs finish'].map((text) => tick('rollout/converges', text));
  const checks = [{ guarantees: ['rollout/converges'], words: ['update'], event: 'it hangs', isBroken: false }];
  const played = playedTicks([...ticks, tick('identity/stable', 'each pod keeps its name')], [...checks, ...checks]);
  expect([...countsOf(played)].filter(([, count]) => count > 0)).toEqual([['rollout/converges, update', 1]]);
  expect(countsOf(played).get('identity/stable')).toBe(0);
  expect(falseTicks(ticks, checks)).toEqual([]);
});

test('two operations together contradict only a tick that names both', () => {
  const ticks = ['during update', 'during update, drain'].map((text) => tick('ready', text));
  const checks = [{ guarantees: ['ready'], words: ['update', 'drain'], event: 'none is ready', isBroken: true }];
  expect(falseTicks(ticks, checks)).toEqual(['"during update, drain", but none is ready']);
});

test.each(['a volume', 'a change', 'a request'])('a case rests only two whole beats after %s', async (cause) => {
  const BUSY_BEATS = 50;
  let beats = 0;
  let respond!: () => void;
  const rest: Rest = new Rest(
    async () => {
      await new Promise(setImmediate);
      if (++beats === BUSY_BEATS) respond();
      if (cause === 'a change' && beats <= BUSY_BEATS) rest.noteChange();
    },
    () => cause === 'a volume' && beats <= BUSY_BEATS,
  );
  const request = new Promise<void>((resolve) => (respond = resolve));
  await Promise.all([cause === 'a request' ? rest.during(request) : request, rest.next()]);
  expect(beats).toBe(BUSY_BEATS + 2);
});

test('a budget that has missed the end of an evicted pod keeps its case busy for two minutes', () => {
  const budget = { status: { disruptedPods: { 'db-0': '2027-01-01T00:00:00Z' } } };
  const isBusyAt = (time: string): boolean => awaitsEvictedPod(budget, Date.parse(`2027-01-01T${time}Z`));
  expect(['00:01:59', '00:02:02'].map(isBusyAt)).toEqual([true, false]);
  expect(awaitsEvictedPod({ status: {} }, 0)).toBe(false);
});

test('a fault of a replay comes before the edit that would wake the controller, but not before its pod is ready', () => {
  const snapshot = (...ready: string[]): any => ({
    pods: ready.map((each, at) => ({ name: `db-${at}`, ready: each })),
  });
  const orderOf = (...steps: [actor: string, after: any][]): string[] =>
    inRealOrder({ start: snapshot('1/1', '0/1'), steps: steps.map(([actor, after]): any => ({ actor, after })) }).map(
      ({ step }) => step.actor,
    );
  const allReady = snapshot('1/1', '1/1');
  expect(orderOf(['kubelet', allReady], ['user', allReady], ['fault', snapshot('0/1', '1/1')])).toEqual([
    'fault',
    'kubelet',
    'user',
  ]);
  expect(orderOf(['kubelet', allReady], ['user', allReady], ['fault', snapshot('1/1', '0/1')])).toEqual([
    'kubelet',
    'fault',
    'user',
  ]);
});

test.each([
  ['fault', 'db-0 loses its readiness'],
  ['kubelet', 'db-0 has lost its quorum and is not ready any more'],
])('a loss of readiness by a %s is one move only if it ends before the next sync', (actor, action) => {
  const snapshot = (ready: string): any => ({ pods: [{ name: 'db-0', ready }] });
  const loss = { actor, action, after: snapshot('0/1') };
  const sync = { actor: 'statefulset-controller', action: 'update status', after: snapshot('0/1') };
  const recovery = { actor: 'kubelet', action: 'db-0 is ready', after: snapshot('1/1') };
  const flapsIn = (...steps: any[]) => inRealOrder({ start: snapshot('1/1'), steps }).map(({ flapping }) => flapping);
  expect(flapsIn(loss, recovery)).toEqual(['db-0']);
  expect(flapsIn(loss, sync, recovery)).toEqual([undefined, undefined, undefined]);
});
