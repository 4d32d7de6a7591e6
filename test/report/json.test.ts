import { report, set } from './fixture';
import type { Diagnostic } from '../../src/manifest/diagnostic';
import type { Report, ShardReport } from '../../src/prove/report';
import { json, stableJson } from '../../src/report/json';
import { text } from '../../src/report/prove/text';

const notProved = (name: string): Diagnostic => ({
  rule: 'manifest/not-rendered',
  severity: 'question',
  message: `${name} is not proved, because there is no helm`,
  internal: { notProved: { name, because: 'there is no helm' } },
});
const notPromised = { 'order/create': 'podManagementPolicy is Parallel' };
const whole = report({
  sets: [set({ internal: { notPromised } })],
  diagnostics: ['a', 'b'].map(notProved),
  exitCode: 3,
});
const shard: ShardReport = { number: 1, of: 1, run: '', failOn: 'avoidable', sets: 1, places: [0], shapes: [] };

test('data for texts are no part of the published format', () => {
  expect(json(whole)).not.toContain('"internal"');
  expect(stableJson(whole)).not.toContain('"internal"');
  expect(JSON.parse(json(whole))).toMatchObject({
    diagnostics: [{ message: 'a is not proved, because there is no helm' }, {}],
  });
});

test('a shard keeps them, so that the text of merged reports is that of one run', () => {
  const { shard: _, ...merged } = JSON.parse(json({ ...whole, shard })) as Report;
  expect(text(merged)).toBe(text(whole));
  expect(text(merged)).toContain('a is not proved, because there is no helm; the same for b');
});

test('a report of 1.0.0 has no such data, and names each unit by itself', () => {
  const shown = text(JSON.parse(json(whole)) as Report);
  expect(shown).toContain('- a is not proved, because there is no helm\n');
  expect(shown).toContain('- b is not proved, because there is no helm\n');
});
