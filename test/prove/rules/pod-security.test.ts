import { GRACE, SOUND, changed, findingsOf } from './sound';
import { prove } from '../../../src/prove';
import { read } from '../manifests';

const rule = 'hygiene/pod-security';
const namespace = (level: string, name = 'shop') =>
  `---\napiVersion: v1\nkind: Namespace\nmetadata: {name: ${name}, labels: {pod-security.kubernetes.io/enforce: ${level}, pod-security.kubernetes.io/enforce-version: v1.30}}\n`;
const ofPod = (text: string) => findingsOf(rule, text);

it('reports pods that their Namespace refuses', () => {
  expect(ofPod(SOUND + namespace('restricted'))).toEqual([
    expect.stringMatching(
      /^error the Namespace shop refuses every pod of StatefulSet db: violates PodSecurity "restricted:v1\.30": allowPrivilegeEscalation != false/,
    ),
  ]);
  expect(ofPod(SOUND + namespace('baseline'))).toEqual([]);
  expect(ofPod(SOUND + namespace('restricted', 'other'))).toEqual([]);
});

it('accepts the fields that it advises', () => {
  const secured = changed(
    [GRACE, `${GRACE}      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}\n`],
    [
      '        env:\n',
      '        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}\n        env:\n',
    ],
  );
  expect(ofPod(secured + namespace('restricted'))).toEqual([]);
});

it('makes the set fail, and nothing is explored', () => {
  const {
    sets: [set],
    exitCode,
  } = prove(read(SOUND + namespace('restricted')));
  expect([
    set.verdict,
    exitCode,
    set.notes.some((note) => note.includes('nothing is explored as long as hygiene/pod-security')),
  ]).toEqual(['REFUTED', 1, true]);
});
