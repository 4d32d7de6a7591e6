import { prove } from '../../src/prove';
import { assurances } from '../../src/report/prove/assurances';
import { read } from '../prove/manifests';
import { env, server } from '../prove/rules/server';

const DATA = { mounts: '{name: data, mountPath: /var/lib/postgresql}' };
const WITH_PASSWORD = { ...DATA, container: env({ POSTGRES_PASSWORD_FILE: '/run/password' }) };
const UNKNOWN = 'Whether the programs in the pods start is not known.';

/** Goal: the sentence about a set that passes speaks of its program only as far as that was looked at. */
test.each([
  [
    'a known image',
    server('postgres:18.1-trixie', WITH_PASSWORD),
    'The user, variables and mounts of postgresql were checked.',
  ],
  ['a known image that lacks something', server('postgres:18.1-trixie', DATA), ''],
  [
    'a known image with a script',
    server('postgres:18.1-trixie', { ...DATA, container: 'command: [/start.sh]' }),
    UNKNOWN,
  ],
  [
    'an unknown image',
    server('registry.example/app:1.0'),
    `${UNKNOWN} Whether the pods write to their PVCs is not known.`,
  ],
])('for %s', (_, text, sentence) => {
  expect(assurances(prove(read(text), {}).sets)).toBe(sentence);
});

test('says nothing of preconditions whose rules were not asked for', () => {
  const { sets } = prove(read(server('postgres:18.1-trixie', WITH_PASSWORD)), {
    guarantees: ['boot/completes', 'boot/restarts'],
  });
  expect(assurances(sets)).toBe('');
});
