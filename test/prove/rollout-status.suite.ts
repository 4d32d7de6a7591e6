import { readFileSync } from 'fs';
import { runScript } from './script';
import { outsideData } from '../outside-data';

/** The output of `kubectl rollout status` on a real control plane. */
const RECORDING = outsideData('truth/rollouts/1.35.4/b1-rolling.txt');

test('rollout status has the recorded lines', () => {
  const recorded = readFileSync(RECORDING, 'utf8')
    .split('===== kubectl rollout status')[1]
    .split(/\n\s+[\d.]+s rv=/)[0]
    .split('\n')
    .slice(1)
    .map((line) => line.replace(/^\s*\| /, ''))
    .filter((line) => line !== '');
  const replayed = runScript('set name=web replicas=3 image=nginx:0.21 settled\n\nimage nginx:0.24')
    .split('\n')
    .filter((line) => line.includes('rollout status: '))
    .map((line) => line.replace(/^.*rollout status: /, ''));
  expect(replayed).toEqual(recorded);
});
