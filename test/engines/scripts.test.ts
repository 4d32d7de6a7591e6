/** Goal: each script has no comments, and reaches the servers by a rollout. */
import { ENGINES } from '.';
import { scriptsIn } from './shared/scripts';
import { variantsOf } from './shared/variants';
import { ALL, SCRIPTS, shellOf, VARIANTS } from './synthesized-scripts';
import { scriptTexts } from '../../projenrc/scripts';
import { PINNED, script } from '../../src/constructs/scripts/script';
import { SCRIPT_CODE } from '../../src/constructs/scripts/script-code';
import { SUBSTITUTE_ANNOTATION } from '../../src/manifest/annotations';

test('script-code.ts has the present scripts', () => {
  expect(SCRIPT_CODE).toEqual(scriptTexts());
});

test('the variants have every script, and no other than single commands', () => {
  expect([...new Set(ALL.flatMap(({ origin }) => origin ?? []))].sort()).toEqual(Object.keys(SCRIPT_CODE));
  expect(
    SCRIPTS.filter(({ origin, text }) => origin === undefined && !/^[\w -]+$/.test(text)).map(({ text }) => text),
  ).toEqual([]);
});

test('each script runs with the shell in its #! line', () => {
  expect(
    ALL.filter((each) => each.shell !== undefined && each.shell !== shellOf(each)).map(({ origin }) => origin),
  ).toEqual([]);
});

test('a script has no comment but its first line', () => {
  expect(
    SCRIPTS.flatMap(({ text }) => text.split('\n').slice(1)).filter((line) =>
      /(^|\s)(#|\/\/) [A-Z]|^\s*("""|-- )/.test(line),
    ),
  ).toEqual([]);
});

// third_party/forked/golang/expansion/expand.go
test('scripts in commands have no $$ and no $(NAME), which Kubernetes would replace', () => {
  expect(
    SCRIPTS.filter(({ text, siblings }) => Object.keys(siblings).length === 0 && /\$\$|\$\([A-Z_]+\)/.test(text)).map(
      ({ name }) => name,
    ),
  ).toEqual([]);
});

test('no manifest has ${ or $$, which Flux would replace', () => {
  const objects = VARIANTS.flatMap((variant) => variant.objects);
  const substituted = objects.filter(({ metadata }) => metadata.annotations?.[SUBSTITUTE_ANNOTATION] !== 'disabled');
  expect(JSON.stringify(substituted).match(/\$[{$].{0,30}/g)).toBeNull();
});

test('no manifest has {{, which begins an action in a Helm chart', () => {
  expect(VARIANTS.flatMap(({ objects }) => JSON.stringify(objects).match(/\{\{.{0,30}/g) ?? [])).toEqual([]);
});

test('values are quoted', () => {
  expect(script('nats/start.sh', { port: 1, text: "it's $HOME" })).toContain("\nport=1\ntext='it'\\''s $HOME'\n");
});

describe.each(ENGINES)('a changed script of $name', (descriptor) => {
  const code = SCRIPT_CODE as { [path: string]: string };
  const templatesOf = (objects: any[]) =>
    objects.filter(({ kind }) => kind === 'StatefulSet').map(({ spec }) => spec.template);
  const variants = VARIANTS.filter(({ name }) => name.startsWith(`${descriptor.name},`));

  test('changes the pod template, and not the names and keys of ConfigMaps', () => {
    const before = { ...code };
    const keysOf = (objects: any[]) =>
      objects
        .filter(({ kind }) => kind === 'ConfigMap')
        .map(({ metadata, data = {} }) => [metadata.name, Object.keys(data).filter((key) => !key.startsWith('.job-'))]);
    const mounted = variants.map(({ objects }) => scriptsIn(objects.filter(({ kind }) => kind === 'ConfigMap')));
    try {
      for (const { origin } of mounted.flat()) code[origin!] += '\nx=1';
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
      const commands = [startupProbe, livenessProbe, readinessProbe, lifecycle?.preStop].flatMap(
        (each) => each?.exec?.command ?? [],
      );
      const pinned = volumeMounts
        .filter(({ subPath, mountPath }: any) => subPath && mountPath.startsWith(PINNED))
        .map(({ mountPath }: any) => mountPath);
      expect(pinned).toEqual(expect.arrayContaining(commands.filter((word) => /^\/\S+\.sh$/.test(word))));
    }
  });
});
