/**
 * Stores the manifests of a release for updates.test.ts, and keeps files that exist:
 *
 *   npx ts-node -T -P test/tsconfig.json test/engines/store-manifests.ts VERSION [BUILT_PACKAGE]
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { ENGINES } from '.';
import { samplesOf } from './shared/releases';

const [release, folder] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+$/.test(release ?? '')) throw new Error('Name the version of the release, such as 1.2.0.');
const library = folder === undefined ? undefined : module.require(resolve(folder));

for (const { file, synthesize } of ENGINES.flatMap((engine) => samplesOf(engine, release))) {
  if (existsSync(file)) continue;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(
    file,
    gzipSync(`# Synthesized by release ${release}. Never rewrite this file.\n${synthesize(library)}`),
  );
  console.log(`wrote ${file}`);
}
