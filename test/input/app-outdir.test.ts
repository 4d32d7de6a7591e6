/** Goal: `prove` finds the manifests of an app that names their directory in its code. */
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';
import { inScratchRepository, write } from '../cli/scratch-repository';
import { manyManifests } from '../cli/sets';

inScratchRepository();
const [, SET] = manyManifests(2);
const packageWith = (synth: string) => JSON.stringify({ scripts: { synth }, dependencies: { cdk8s: '2' } });

function prove(program: string, manifest: string, synth = 'node main.js') {
  write({ 'infra/package.json': packageWith(synth), 'infra/main.js': program, [manifest]: SET });
  const { exitCode, out } = runCli(['prove', '.', '--scenario', 'bootstrap'], CORE);
  return { exitCode, text: out.replace(/\s+/g, ' ') };
}

test.each([
  ["new App({ outdir: '../deploy' })", 'deploy/shop.k8s.yaml', undefined],
  ['new App({ outdir: "../deploy", outputFileExtension: ".yaml" })', 'deploy/shop.yaml', undefined],
  ["new App({ outdir: join(__dirname, '..', 'deploy') })", 'deploy/shop.k8s.yaml', undefined],
  ['new App({ outdir: `../deploy/${stage}` })', 'deploy/prod/shop.k8s.yaml', undefined],
  ['new App()', 'deploy/shop.k8s.yaml', 'CDK8S_OUTDIR=../deploy node main.js'],
  ['new App()', 'deploy/shop.k8s.yaml', 'cdk8s synth -a "node main.js" -o ../deploy'],
])('%s has written %s (%s)', (program, manifest, synth) => expect(prove(program, manifest, synth).exitCode).toBe(0));

test.each([
  ['new App()', 'deploy/shop.k8s.yaml'],
  ["new App({ outdir: '../deploy' })", 'other/shop.k8s.yaml'],
  ['new App({ outdir })', 'deploy/by-hand.yaml'],
])('%s has not written %s, and the advised setting says otherwise', (program, manifest) => {
  const { exitCode, text } = prove(program, manifest);
  expect(exitCode).toBe(3);
  const [setting] = /apps: \[.*?\]/.exec(text)!;
  write({ 'cdk8s-stateful.yaml': setting.replace('DIRECTORY', `../${manifest.split('/')[0]}`) });
  expect(prove(program, manifest).exitCode).toBe(0);
});

test('the manifests of another app do not count', () => {
  write({ 'other/package.json': packageWith('node main.js') });
  expect(prove('new App({ outdir })', 'other/dist/shop.k8s.yaml').exitCode).toBe(3);
});
