import { readFileSync } from 'fs';
import { resolve } from 'path';
import { compareSurfaces, recordedSurface, surface } from './surface';

const RETENTION = resolve(__dirname, '../../src/constructs/storage/claim-retention.ts');
const ENGINE = resolve(__dirname, '../../src/constructs/model/contract/database-engine.ts');
const now = surface();

/** Changes of the public API after one edit of a source file. */
function edited(file: string, from: string, to: string) {
  const text = readFileSync(file, 'utf8');
  expect(text).toContain(from);
  return compareSurfaces(now, surface({ file, text: text.replace(from, to) }));
}

test('the public API has no breaking changes', () => {
  // If a breaking change is intended, run `npm run generate -- surface` and mention it in the release notes.
  expect(compareSurfaces(recordedSurface(), now).breaking).toEqual([]);
});

test('every addition to the public API is recorded', () => {
  // Run `npm run generate -- surface`. From then on, the test above fails if the addition is removed.
  expect(compareSurfaces(recordedSurface(), now).added).toEqual([]);
});

test('the public API contains the main classes, and no private or internal members', () => {
  expect(now).toEqual(
    expect.arrayContaining([
      'cdk8s-stateful: class StatefulDatabase extends Construct',
      'cdk8s-stateful: StatefulDatabaseProps readonly storage: Size',
      'cdk8s-stateful: ClaimRetention RETAIN = "Retain"',
      expect.stringContaining('cdk8s-stateful/jest: function toBeProved('),
      expect.stringContaining('cdk8s-stateful/plugin: class StatefulValidation'),
    ]),
  );
  expect(now.filter((line) => /_toKube|_toPodSpec|\bprivate\b/.test(line))).toEqual([]);
});

describe('a change is breaking', () => {
  test('if a member is removed', () => {
    const without = now.filter((line) => !line.includes('StatefulDatabase accept('));
    expect(without).toHaveLength(now.length - 1);
    expect(compareSurfaces(now, without).breaking).toEqual([
      expect.stringMatching(/^gone or changed: cdk8s-stateful: StatefulDatabase accept\(/),
    ]);
  });

  test('if a property is renamed in the source', () => {
    expect(edited(RETENTION, 'whenScaled?:', 'onScale?:')).toEqual({
      breaking: [
        'gone or changed: cdk8s-stateful: PersistentVolumeClaimRetentionPolicy readonly whenScaled?: ClaimRetention',
      ],
      added: ['cdk8s-stateful: PersistentVolumeClaimRetentionPolicy readonly onScale?: ClaimRetention'],
    });
  });

  test('if an optional property becomes required', () => {
    expect(edited(RETENTION, 'whenScaled?:', 'whenScaled:').breaking).toEqual([
      'gone or changed: cdk8s-stateful: PersistentVolumeClaimRetentionPolicy readonly whenScaled?: ClaimRetention',
      'newly demanded: cdk8s-stateful: PersistentVolumeClaimRetentionPolicy readonly whenScaled: ClaimRetention',
    ]);
  });

  test('if a class that users extend gets another abstract member', () => {
    expect(
      edited(
        ENGINE,
        'public abstract readonly image: string;',
        'public abstract readonly image: string; public abstract readonly port: number;',
      ),
    ).toEqual({
      breaking: ['newly demanded: cdk8s-stateful: DatabaseEngine abstract readonly port: number'],
      added: [],
    });
  });
});

test('a new optional property is not breaking', () => {
  expect(
    edited(RETENTION, 'readonly whenScaled?:', 'readonly whenRenamed?: ClaimRetention; readonly whenScaled?:'),
  ).toEqual({
    breaking: [],
    added: ['cdk8s-stateful: PersistentVolumeClaimRetentionPolicy readonly whenRenamed?: ClaimRetention'],
  });
});
