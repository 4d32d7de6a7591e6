/** Goal: the refuter calls a tick false only if an event contradicts its words, and nothing excepts the event. */
import { falseTicks } from '../../conformance/refuter/judge';

const tick = (guarantee: string, text: string, more = {}): any => ({ guarantee, text, status: 'proved', ...more });
const answer = (...statements: any[]) => ({ summary: { statements }, cells: [] });

test.each([
  ['updates finish', {}, ['"updates finish", but it hangs']],
  ['updates finish', { exceptions: ['a lost node'] }, ['"updates finish", but it hangs']],
  ['updates finish', { exceptions: ['a broken first install'] }, []],
  ['updates finish', { status: 'unknown' }, []],
  ['scale-downs finish', {}, []],
])('%s with %j', (text, more, expected) => {
  const violation = { guarantees: ['converges'], word: 'update', exception: 'first install', event: 'it hangs' };
  expect(falseTicks(answer(tick('converges', text, more)), [violation])).toEqual(expected);
});

test('an event with two possible causes contradicts only both ticks together', () => {
  const violations = [{ guarantees: ['fits', 'binds'], event: 'a pod waits' }];
  const ticks = [tick('fits', 'pods fit'), tick('binds', 'PVCs bind')];
  expect(falseTicks(answer(ticks[0]), violations)).toEqual([]);
  expect(falseTicks(answer(...ticks), violations)).toEqual(['"pods fit; PVCs bind", but a pod waits']);
});
