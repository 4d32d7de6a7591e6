/** Goal: each script is valid as it is synthesized, has no comments, and reaches the servers by a rollout. */
import { ENGINES } from '.';
import { checkJavaScript, checkPython, checkShell } from './shared/checkers';
import { joinLines, Script, scriptsIn } from './shared/scripts';
import { variantsOf } from './shared/variants';
import { scriptCode, sourceOf } from '../../projenrc/scripts';
import { PINNED } from '../../src/constructs/engines/shared/pinned-scripts';
import { script } from '../../src/constructs/engines/shared/script';
import { SCRIPT_CODE } from '../../src/constructs/engines/shared/script-code';

const VARIANTS = ENGINES.flatMap(variantsOf);
const ALL = VARIANTS.flatMap(({ objects }) => scriptsIn(objects));
const SCRIPTS = [...new Map(ALL.map(each => [each.text, each])).values()].map(each => ({ ...each, name: each.origin ?? each.text }));
const inLanguage = (ending: string) => SCRIPTS.filter(({ origin = '.sh' }) => origin.endsWith(ending));

const shellOf = ({ origin, shell }: Script) => origin === undefined ? shell : /^#!\/bin\/(\w+)\n/.exec(sourceOf(origin))?.[1];

/** Adds the `#!` line. library.sh is checked once; for it and its users, its variables count as exported. */
function forShellcheck(each: Script): string {
  const usesLibrary = each.text.includes('library.sh'); // Its own first line has that, too.
  const names = usesLibrary ? each.siblings['library.sh'].match(/^\w+(?==)/gm)! : [];
  return `#!/bin/${shellOf(each)}\n${names.map(name => `export ${name}\n`).join('')}${joinLines(each.text).replace(/^\. .*\/library\.sh"$/m, '')}`;
}

test('script-code.ts has the present scripts; if not, run `npm run generate -- scripts`', () => {
  expect(sourceOf('shared/script-code.ts') === scriptCode()).toBe(true);
});

test('the variants have every script, and no other than single commands', () => {
  expect([...new Set(ALL.flatMap(({ origin }) => origin ?? []))].sort()).toEqual(Object.keys(SCRIPT_CODE));
  expect(SCRIPTS.filter(({ origin, text }) => origin === undefined && !/^[\w -]+$/.test(text)).map(({ text }) => text)).toEqual([]);
});

test('ShellCheck finds nothing', () => {
  const scripts = inLanguage('.sh');
  const [control, ...findings] = checkShell(['#!/bin/sh\ntrue\nfi\n', ...scripts.map(forShellcheck)]);
  expect(control.join()).toContain('SC1089');
  expect(scripts.flatMap(({ name }, index) => findings[index].map(finding => `${name}: ${finding}`))).toEqual([]);
}, 600_000);

test.each(inLanguage('.py'))('Ruff finds nothing in $name', ({ text }) => {
  expect(checkPython(text)).toEqual([]);
  expect(checkPython(`${text}fi\n`)).toHaveLength(1);
});

test.each([
  ...inLanguage('.js'),
  ...inLanguage('.sh').flatMap(({ name, text }) => [...text.matchAll(/\.js << 'END'\n(.*?\n)END\n/gs)].map(([, code]) => ({ name, text: code }))),
])('ESLint finds nothing in the JavaScript of $name', ({ text }) => {
  expect(checkJavaScript(text)).toEqual([]);
  expect(checkJavaScript(`${text}fi\n`)).toHaveLength(1);
});

test('each script runs with the shell in its #! line', () => {
  expect(ALL.filter(each => each.shell !== undefined && each.shell !== shellOf(each)).map(({ origin }) => origin)).toEqual([]);
});

test('a script has no comment but its first line', () => {
  expect(SCRIPTS.flatMap(({ text }) => text.split('\n').slice(1)).filter(line => /(^|\s)(#|\/\/) [A-Z]|^\s*("""|-- )/.test(line))).toEqual([]);
});

// third_party/forked/golang/expansion/expand.go
test('scripts in commands have no $$ and no $(NAME), which Kubernetes would replace', () => {
  expect(SCRIPTS.filter(({ text, siblings }) => Object.keys(siblings).length === 0 && /\$\$|\$\([A-Z_]+\)/.test(text)).map(({ name }) => name)).toEqual([]);
});

test('no manifest has ${ or $$, which Flux would replace', () => {
  expect(VARIANTS.flatMap(({ objects }) => JSON.stringify(objects).match(/\$[{$].{0,30}/g) ?? [])).toEqual([]);
});

test('values are quoted', () => {
  expect(script('nats/start.sh', { port: 1, text: "it's $HOME" })).toContain("\nport=1\ntext='it'\\''s $HOME'\n");
});

describe.each(ENGINES)('a changed script of $name', (descriptor) => {
  const code = SCRIPT_CODE as { [path: string]: string };
  const templatesOf = (objects: any[]) => objects.filter(({ kind }) => kind === 'StatefulSet').map(({ spec }) => spec.template);
  const variants = VARIANTS.filter(({ name }) => name.startsWith(`${descriptor.name},`));

  test('changes the pod template, and not the names and keys of ConfigMaps', () => {
    const before = { ...code };
    const keysOf = (objects: any[]) => objects.filter(({ kind }) => kind === 'ConfigMap').map(({ metadata, data = {} }) => [metadata.name, Object.keys(data)]);
    const mounted = variants.map(({ objects }) => scriptsIn(objects.filter(({ kind }) => kind === 'ConfigMap')));
    try {
      for (const { origin } of mounted.flat()) code[origin!] += '\n';
      variantsOf(descriptor).forEach(({ objects }, index) => {
        expect(keysOf(objects)).toEqual(keysOf(variants[index].objects));
        if (mounted[index].length > 0) expect(templatesOf(objects)).not.toEqual(templatesOf(variants[index].objects));
      });
    } finally {
      Object.assign(code, before);
    }
  });

  test('does not reach running pods: their probes and hooks name only pinned scripts', () => {
    const containers = variants.flatMap(({ objects }) => templatesOf(objects)).flatMap(({ spec }) => spec.containers);
    for (const { startupProbe, livenessProbe, readinessProbe, lifecycle, volumeMounts = [] } of containers) {
      const commands = [startupProbe, livenessProbe, readinessProbe, lifecycle?.preStop].flatMap(each => each?.exec?.command ?? []);
      const pinned = volumeMounts.filter(({ subPath, mountPath }: any) => subPath && mountPath.startsWith(PINNED)).map(({ mountPath }: any) => mountPath);
      expect(pinned).toEqual(expect.arrayContaining(commands.filter(word => /^\/\S+\.sh$/.test(word))));
    }
  });
});
