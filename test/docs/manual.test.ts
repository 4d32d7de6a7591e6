import { snippet } from './manual';

test('a value is inserted as it is, even if it has another word to replace', () => {
  const values = { 'events-0': 'events-2', 'events-2': '$&' };
  expect(snippet('reference/engines/kafka', 'kubectl delete pod', values)).toBe('kubectl delete pod events-2 $&');
});
