// Writes the modules that hold the pods' scripts and the TLA+ model as text, so that no bundler leaves them behind.
// They are not committed. ts-node (test/tsconfig.json), jest and each compilation run this file first.
const { existsSync, readFileSync, writeFileSync } = require('fs');
const { join } = require('path');
const { adoptScriptTexts, scriptTexts } = require('./scripts');

const SRC = join(__dirname, '../src');

function writeModule(path, name, value) {
  const file = join(SRC, path);
  const code = `// Made by projenrc/embed.js. Do not edit.\nexport const ${name} = ${JSON.stringify(value, undefined, 2)};\n`;
  // An unchanged file keeps its time, by which lifecycle.js and watchers decide to compile.
  if (existsSync(file) && readFileSync(file, 'utf8') === code) return;
  writeFileSync(file, code);
}

writeModule('constructs/scripts/script-code.ts', 'SCRIPT_CODE', scriptTexts());
writeModule('adopt/steps/script-code.ts', 'SCRIPT_CODE', adoptScriptTexts());
writeModule('export/tla/module-code.ts', 'MODULE', readFileSync(join(SRC, 'export/tla/StatefulSet.tla'), 'utf8'));
