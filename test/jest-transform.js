// Gives jest the JavaScript that `npm test` has written for the whole repository, with the native compiler in seconds.
// ts-jest needs a minute for that, so it gets only the files that the compiler left out, or that mock modules.
const { createHash } = require('crypto');
const { existsSync, readFileSync, statSync } = require('fs');
const { join, relative } = require('path');

let fallback;
const tsJest = () => (fallback ??= require('ts-jest').default.createTransformer({ tsconfig: 'test/tsconfig.json' }));

function compiledFile(source, path) {
  // Only ts-jest moves `jest.mock` above the imports.
  if (source.includes('jest.mock(')) return undefined;
  const file = join(process.env.PRECOMPILED, relative(join(__dirname, '..'), path)).replace(/\.ts$/, '.js');
  if (!path.endsWith('.ts') || !existsSync(file)) return undefined;
  // The source may have changed since the compilation.
  return statSync(file).mtimeMs >= statSync(path).mtimeMs ? file : undefined;
}

module.exports = {
  getCacheKey(source, path, options) {
    const file = compiledFile(source, path);
    if (file === undefined) return tsJest().getCacheKey(source, path, options);
    return createHash('sha1')
      .update(JSON.stringify([path, options.instrument]))
      .update(source)
      .update(readFileSync(file))
      .digest('hex');
  },
  process(source, path, options) {
    const file = compiledFile(source, path);
    if (file === undefined) return tsJest().process(source, path, options);
    return {
      code: readFileSync(file, 'utf8'),
      map: { ...JSON.parse(readFileSync(`${file}.map`, 'utf8')), sources: [path] },
    };
  },
};
