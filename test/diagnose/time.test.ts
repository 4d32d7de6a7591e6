import { secondsIn } from '../../src/diagnose/live/time';

test.each([
  '1970-01-01T00:00:00Z',
  '2024-02-29T23:59:59Z',
  '2024-03-01T00:00:00Z',
  '2026-12-31T12:30:45.5Z',
  '2100-03-01T00:00:00Z',
  '2026-01-02T03:04:05+02:30',
  '2026-01-02T03:04:05-08:00',
])('%s has the same value as in JavaScript', (time) => {
  expect(secondsIn(time)).toBe(Date.parse(time) / 1000);
});

test.each(['', 'yesterday', '2026-01-02'])('%j is not a time', (time) => {
  expect(secondsIn(time)).toBeNaN();
});
