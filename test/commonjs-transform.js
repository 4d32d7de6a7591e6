// Gives jest a dependency that is an ES module as CommonJS. Jest itself requires such a module only with --experimental-vm-modules.
const { transformSync } = require('esbuild');

module.exports = { process: (source) => ({ code: transformSync(source, { format: 'cjs' }).code }) };
