const { createHash } = require('crypto');
const { readFileSync, readdirSync, statSync } = require('fs');
const { join } = require('path');
const { transformSync } = require('esbuild');

const SRC = join(__dirname, '..', 'src');
/**
 * What decides the results in src/cache/known-results.ts: the cluster, the search, the guarantees that it watches, and
 * what is derived from an outcome and cached beside it.
 */
const MODEL = [
  'cluster',
  'prove/counterexample/minimise',
  'prove/question/explorer.ts',
  'prove/question/guarantees',
  'prove/question/shape.ts',
  'prove/search',
  'prove/verdict/every-count',
];

/** A digest of the model's code. Comments, line breaks and the names of local variables do not change it. */
exports.modelDigest = () => {
  const hash = createHash('sha256');
  for (const path of MODEL) {
    const isFile = statSync(join(SRC, path)).isFile();
    const files = isFile
      ? [path]
      : readdirSync(join(SRC, path), { recursive: true, encoding: 'utf8' })
          .sort()
          .map((name) => join(path, name));
    for (const file of files.filter((name) => name.endsWith('.ts'))) {
      const { code } = transformSync(readFileSync(join(SRC, file), 'utf8'), {
        loader: 'ts',
        format: 'esm',
        minify: true,
      });
      hash.update(code);
    }
  }
  return hash.digest('hex');
};
