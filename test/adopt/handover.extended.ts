/** Runs the script with which `adopt` makes the old owner let go, in a shell. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { adopted } from './adopted';
import { otherChart } from './releases/surroundings';
import { temporaryFolder } from '../cli/fake';

describe('owner.sh, with programs that answer as a cluster would', () => {
  const folder = temporaryFolder();
  let script: string;
  beforeEach(() => {
    writeFileSync(join(folder(), 'owner.sh'), (script ??= adopted(otherChart()).files['owner.sh']));
    mkdirSync(join(folder(), 'bin'));
    writeFileSync(join(folder(), 'bin/helm'), '#!/bin/sh\n[ -n "$DEPLOYED" ] && echo "$DEPLOYED"', { mode: 0o755 });
    writeFileSync(
      join(folder(), 'bin/kubectl'),
      '#!/bin/sh\ncase $* in *--local*) cat ;; *tracking-id*) echo "$OTHER" ;; *delete\\ *) exit 9 ;; ' +
        '*deletionTimestamp*secret/*) [ -z "$MISSING" ] || { echo NotFound >&2; exit 1; }; printf %s "$ENDING" ;; esac',
      { mode: 0o755 },
    );
  });
  const SET = 'StatefulSet/shop-postgresql';

  test.each([
    ['check', {}, 'Helm has no release shop'],
    ['forget', {}, 'Helm has no release shop'],
    ['released', {}, 'Helm has no release shop'],
    ['check', { DEPLOYED: 'Secret/shop-postgresql' }, 'These sets are not among the objects'],
    ['check', { DEPLOYED: SET, OTHER: 'shop:apps/StatefulSet' }, 'the input does not show that'],
    ['forget', { DEPLOYED: `${SET}\nDeployment/shop-web` }, 'The input lacks these objects'],
    ['kept', { MISSING: 'yes' }, 'NotFound'],
    ['kept', { ENDING: '2026-03-02T09:00:00Z' }, 'is being deleted'],
    ['check', { DEPLOYED: SET, MISSING: 'yes' }, 'NotFound'],
    ['released', { DEPLOYED: SET }, 'still among the objects'],
  ])('%s fails for %j', (action, answers, message) => {
    const env = { PATH: `${join(folder(), 'bin')}:${process.env.PATH}`, ...answers };
    expect(spawnSync('sh', ['owner.sh', action], { cwd: folder(), env, encoding: 'utf8' })).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(message),
    });
  });

  test('check passes for the release of the input', () => {
    const env = { PATH: `${join(folder(), 'bin')}:${process.env.PATH}`, DEPLOYED: `${SET}\nSecret/shop-postgresql` };
    expect(execFileSync('sh', ['owner.sh', 'check'], { cwd: folder(), env, encoding: 'utf8' })).toBe('');
  });
});
