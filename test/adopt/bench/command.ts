import { mkdirSync, readdirSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { Yaml } from 'cdk8s';
import type { AdoptionStep } from '../../../src/adopt';

const ROOT = resolve(__dirname, '../../..');

/** The folder that `adopt` writes, below the working directory. */
export const OUT = 'adopted';

export interface Way {
  readonly steps: readonly AdoptionStep[];
  readonly back: readonly AdoptionStep[];
}

type Type = (commands: string) => Promise<string>;

/**
 * Runs the built command on the output of `input`.
 *
 * @param type runs a command line in `folder`
 */
export async function adopt(type: Type, folder: string, input: string): Promise<Way> {
  await type(
    `${input} > release.yaml\nnode ${ROOT}/lib/cli/index.js adopt release.yaml --out ${OUT} --output json=adopted.json --output text`,
  );
  const { way, back } = JSON.parse(readFileSync(join(folder, 'adopted.json'), 'utf8'));
  return { steps: way, back };
}

/** Compiles the program that the command wrote, and checks that it synthesizes the manifests that the steps apply. */
export async function compile(type: Type, folder: string): Promise<void> {
  const modules = {
    'cdk8s-stateful': ROOT,
    ...Object.fromEntries(
      ['cdk8s', 'cdk8s-plus-28', 'constructs'].map((name) => [name, join(ROOT, 'node_modules', name)]),
    ),
  };
  for (const [name, target] of Object.entries(modules)) {
    const link = join(folder, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(target, link);
  }
  const [written, synthesized] = ['written', 'dist'].map((name) => join(folder, OUT, name));
  renameSync(synthesized, written);
  const options = '--strict --noUnusedLocals --skipLibCheck --module nodenext --target es2022';
  await type(`cd ${OUT}; node ${ROOT}/node_modules/typescript-native/bin/tsc ${options} main.ts; node main.js`);
  expect(manifestsIn(synthesized)).toEqual(manifestsIn(written));
}

const manifestsIn = (folder: string): object =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, Yaml.load(join(folder, name))]));
