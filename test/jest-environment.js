// Jest's environment for Node, with two savings. Jest gives each test file a new context, in which it loads all modules
// again.
const vm = require('vm');
const OutdirEnvironment = require('./outdir-environment');

/** Compiled modules of this process, by file. A script keeps its bytecode when it runs in another context. */
const scripts = new Map();

// Jest compiles each module with `vm.compileFunction`, whose result belongs to one context.
const { compileFunction } = vm;
const contexts = new WeakSet();
vm.compileFunction = (source, parameters, options) => {
  if (!contexts.has(options?.parsingContext)) return compileFunction(source, parameters, options);
  const { filename, parsingContext } = options;
  if (scripts.get(filename)?.source !== source) {
    const wrapped = `(function (${parameters.join()}) {\n${source.replace(/^#!/, '//')}\n})`;
    scripts.set(filename, { source, script: new vm.Script(wrapped, { filename, lineOffset: -1 }) });
  }
  return scripts.get(filename).script.runInContext(parsingContext);
};

/** In a context, each read of a global calls into Node. A lexical variable of the same name is read directly. */
const BUILT_INS = [
  'Array',
  'ArrayBuffer',
  'BigInt',
  'Boolean',
  'Float64Array',
  'Int16Array',
  'Int32Array',
  'Int8Array',
  'JSON',
  'Map',
  'Math',
  'Number',
  'Object',
  'Reflect',
  'RegExp',
  'Set',
  'String',
  'Symbol',
  'Uint16Array',
  'Uint32Array',
  'Uint8Array',
  'WeakMap',
];

module.exports = class extends OutdirEnvironment {
  constructor(...args) {
    super(...args);
    // Many tests synthesize programs that get a warning. Those about the warnings spy on this function.
    this.global.process.emitWarning = () => undefined;
    contexts.add(this.getVmContext());
    vm.runInContext(`const { ${BUILT_INS.join()} } = globalThis;`, this.getVmContext());
  }
};
