/** Goal: whichever string of the input has a secret, no format of a command and no message of a matcher repeats it. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { dump, loadAll } from 'js-yaml';
import { CARRIERS, isPrivate, leaksIn, type Place, placesIn, SHAPES } from './planting';
import { CORE } from '../../src/cli/core';
import { DIAGNOSE_FORMATS, REPLAY_FORMATS, REPORT_FORMATS } from '../../src/cli/output/outputs';
import { matchers } from '../../src/library/matchers';
import { overview } from '../../src/library/overview';
import { PAGE } from '../../src/report/html/page-code';
import { adopted } from '../adopt/adopted';
import { rendering } from '../adopt/releases';
import { IS_THOROUGH, sampled } from '../breadth';
import { runCli, temporaryFolder } from '../cli/fake';
import { scatteredRandom } from '../cluster/problems';
import { RECORDED, recordingOf } from '../diagnose/recordings';
import { type Next, shuffled } from '../fuzz/yaml-writer';
import { adoptionText } from '../../src/report/adoption-text';
import { PLAIN } from '../../src/report/format/palette';

const folder = temporaryFolder();
const MANIFESTS: any[] = loadAll(readFileSync(join(__dirname, 'manifests.yaml'), 'utf8'));
const copyOf = (objects: readonly any[]): any[] => JSON.parse(JSON.stringify(objects));

/** Block style, flow style, and JSON on one line: findings quote the line. */
const STYLES = [
  (object: object) => dump(object, { lineWidth: -1 }),
  (object: object) => dump(object, { flowLevel: 4, lineWidth: -1 }),
  (object: object) => `${JSON.stringify(object)}\n`,
];
const textOf = (objects: readonly object[], style = 0): string => objects.map(STYLES[style % 3]).join('---\n');

function file(name: string, text: string): string {
  writeFileSync(join(folder(), name), text);
  return join(folder(), name);
}

/** All that a command prints, and all files that it writes into `out`. */
function outputsOf(args: readonly string[], formats: readonly string[] = [], exitCodes = [0, 1, 3]): string {
  const out = join(folder(), 'out');
  rmSync(out, { recursive: true, force: true });
  mkdirSync(out);
  const outputs = formats.flatMap((format) => ['--output', `${format}=${join(out, format)}`]);
  const ran = runCli([...args.map((each) => each.replace(/^OUT\//, `${out}/`)), ...outputs], CORE);
  expect([ran.error, exitCodes.includes(ran.exitCode)]).toEqual([ran.error, true]);
  const files = readdirSync(out)
    .map((name) => join(out, name))
    .filter((path) => statSync(path).isFile());
  expect(files.length).toBeGreaterThanOrEqual(formats.length);
  return [ran.out, ran.error, ...files.map((path) => readFileSync(path, 'utf8').replace(PAGE.script, ''))].join('\n');
}

/** Secrets of one shape, each with its place. */
function planter(shape: string, next: Next) {
  const planted = new Map<string, string>();
  const secretFor = (path: string): string => {
    const secret = SHAPES[shape](next);
    planted.set(secret, path);
    return secret;
  };
  const carried = (path: string): string => CARRIERS[next(CARRIERS.length)](secretFor(path));
  return {
    secretFor,
    carried,
    replace: ({ path, set }: Place) => set(secretFor(path)),
    /** The value keeps its meaning, so that the rules about it still speak. */
    extend: ({ path, get, set }: Place) => set(`${get()} ${carried(path)}`),
    leaksIn: (text: string) => leaksIn(text, planted),
  };
}

const CASES = Object.keys(SHAPES).flatMap((shape, index) =>
  sampled(1, [0, 1, 2, 3, 4, 5]).map((round) => [shape, 1 + index + 5 * round] as const),
);
const FEW = ['--scenario', 'bootstrap', '--faults', '0', '--fail-on', 'warning'];

describe.each(CASES)('secrets of %s, with the seed %d', (shape, seed) => {
  const next = scatteredRandom(seed);

  test.each(['replace', 'extend'] as const)('commands about manifests: %s each value', (how) => {
    const plant = planter(shape, next);
    const [before, after] = [copyOf(MANIFESTS), copyOf(MANIFESTS)];
    for (const objects of [before, after]) placesIn(objects).filter(isPrivate).forEach(plant[how]);
    const [old, written] = [textOf(before, seed), textOf(after, seed)];
    const [oldFile, newFile] = [file('old.yaml', old), file('new.yaml', written)];
    const outputs = {
      prove: outputsOf(['prove', newFile, ...FEW, '--certificate', 'OUT/certificate'], REPORT_FORMATS),
      verify: runCli(['verify', join(folder(), 'out/certificate'), oldFile]).out,
      verbose: outputsOf(['prove', newFile, ...FEW, '--verbose', '--runbook']),
      plan: outputsOf(['plan', oldFile, newFile], REPORT_FORMATS),
      added: outputsOf(['plan', file('plain.yaml', textOf(MANIFESTS.slice(1, 2))), newFile], ['json']),
      replay: outputsOf(['replay', newFile, '--scenario', 'bootstrap'], REPLAY_FORMATS),
      export: ['tla', 'promela', 'smt']
        .map((model) => outputsOf(['export', newFile, `--${model}`, `OUT/model.${model}`]))
        .join(),
      overview: overview(written) + overview(written, { complete: true }),
      matchers: [
        matchers.toBeProved.call({}, written, { scenarios: ['bootstrap'], faults: 0, failOn: 'warning' }),
        matchers.toChangeNothing.call({}, written, old),
      ]
        .map(({ message }) => message())
        .join(),
    };
    expect(outputs.plan).toContain('env ROOT');
    expect(outputs.prove).toMatch(/^ *\d+ \| /m);
    const leaks = Object.entries(outputs).flatMap(([name, text]) =>
      plant.leaksIn(text).map((path) => `${name}: ${path}`),
    );
    expect(leaks).toEqual([]);
  });

  // A row of a plan names only a few of its changes, and rules ask for particular values.
  test('plan: one value changes, is added or is removed', () => {
    const count = placesIn(MANIFESTS).filter(isPrivate).length;
    const leaks = shuffled([...Array(count).keys()], next)
      .slice(0, IS_THOROUGH ? count : 12)
      .flatMap((index) => {
        const plant = planter(shape, next);
        const [before, after] = [copyOf(MANIFESTS), copyOf(MANIFESTS)];
        const how = next(3) === 0 ? 'extend' : 'replace';
        for (const objects of [before, after]) plant[how](placesIn(objects).filter(isPrivate)[index]);
        if (next(3) === 0) placesIn(before).filter(isPrivate)[index].set('');
        return plant.leaksIn(
          outputsOf(['plan', file('old.yaml', textOf(before)), file('new.yaml', textOf(after))], ['json']),
        );
      });
    expect(leaks).toEqual([]);
  });

  test('a mistake of YAML, or an unknown field, on the line of a secret', () => {
    const MISTAKES = [
      (secret: string) => `"${secret}`,
      (secret: string) => `*${secret}`,
      (secret: string) => `!${secret}!x`,
      (secret: string) => `!!int ${secret}x`,
      (secret: string) => `${secret}: x`,
      (secret: string) => `[${secret}]`,
      (secret: string) => `x\n--- value: ${secret}`,
      (secret: string) => `"${secret}\u200b" # was ${secret}\n  extra: ${secret}`,
    ];
    const leaks = MISTAKES.flatMap((mistake) => {
      const plant = planter(shape, next);
      const objects = copyOf(MANIFESTS.slice(0, 5));
      const places = placesIn(objects)
        .filter(isPrivate)
        .filter(({ path }) => !/\.\d+$|^Secret\.data/.test(path));
      const { path, set } = places[next(places.length)];
      set('HERE');
      const text = textOf(objects).replace('HERE', () => mistake(plant.secretFor(`${path} ${mistake('…')}`)));
      const broken = file('broken.yaml', text);
      const all = [0, 1, 2, 3];
      return plant.leaksIn(
        outputsOf(['prove', broken, ...FEW], ['html', 'json'], all) + outputsOf(['plan', broken, broken], [], all),
      );
    });
    expect(leaks).toEqual([]);
  });

  test.each(shuffled(readdirSync(RECORDED), next).slice(0, IS_THOROUGH ? 20 : 3))('diagnose: %s', (name) => {
    const plant = planter(shape, next);
    const { objects: items, described, tables } = recordingOf(name);
    const [ofSecret, ofVariable] = [plant.secretFor('a Secret'), plant.secretFor('a variable')];
    const env = [
      { name: 'ROOT', value: plant.secretFor('ROOT') },
      { name: 'DB_PASS', value: ofVariable },
    ];
    const said = (path: string) =>
      `error: ${plant.carried(path)} refused ${ofSecret}, ${Buffer.from(ofSecret).toString('base64')} and ${ofVariable}`;
    for (const { spec, status } of items) {
      for (const container of (spec?.template?.spec ?? spec)?.containers ?? [])
        container.env = [...(container.env ?? []), ...env];
      for (const { state, lastState } of status?.containerStatuses ?? []) {
        for (const each of Object.values<any>({ ...state, ...lastState })) each.message ??= '';
      }
    }
    for (const place of placesIn(items).filter(({ path }) => /\.(?:message|note)$/.test(path))) {
      place.set(`${place.get()} ${said(place.path)}`);
    }
    const { metadata: pod } = items.find(({ kind }: any) => kind === 'Pod') ?? items[0];
    const metadata = { name: 'planted', namespace: pod.namespace };
    items.push(
      { apiVersion: 'v1', kind: 'Secret', metadata, data: { a: Buffer.from(ofSecret).toString('base64') } },
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata,
        spec: { containers: [{ name: 'a', env }] },
        status: { phase: 'Succeeded' },
      },
      { apiVersion: 'example.com/v1', kind: 'Database', metadata, status: { lastError: said('a custom resource') } },
    );
    const log = [
      `$ kubectl logs ${pod.name} -n ${pod.namespace}`,
      said('a log'),
      `Error: UPGRADE FAILED: ${said('helm')}`,
    ];
    const live = file('live.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    const text = outputsOf(['diagnose', live, file('log.txt', log.join('\n'))], DIAGNOSE_FORMATS);
    expect(text).toContain('refused');
    expect(plant.leaksIn(text)).toEqual([]);
    const pasted = `${described}\n${tables}`.replace(
      /^.* Warning .*$/gm,
      (line) => `${line} ${plant.carried('pasted')}`,
    );
    expect(plant.leaksIn(outputsOf(['diagnose', file('pasted.txt', pasted)], ['json'], [0, 1, 2, 3]))).toEqual([]);
  });

  test.each(['a plain StatefulSet', 'postgresql-replicated', 'redis-sentinel'])('adopt: %s', (name) => {
    const plant = planter(shape, next);
    const objects = name.includes(' ') ? copyOf(MANIFESTS.slice(0, 4)) : rendering(name);
    const { containers } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
    containers[0].env.push({ name: 'GREETING', value: plant.secretFor('a variable') });
    // A chart's own variables and scripts decide whether its release can be adopted.
    const isFree = (place: Place) => name.includes(' ') || /^Secret\.data|\.annotations\.|Probe\./.test(place.path);
    placesIn(objects).filter(isPrivate).filter(isFree).forEach(plant.replace);
    const { adoption, files } = adopted(objects);
    const printed = adoptionText(adoption, { folder: 'out', files, verbose: true, palette: PLAIN });
    expect(plant.leaksIn(printed + JSON.stringify(adoption))).toEqual([]);
  });

  test.each(['replace', 'extend'] as const)('adopt: a short program, %s each value', (how) => {
    const plant = planter(shape, next);
    const labels = { app: 'db' };
    const container = {
      name: 'db',
      image: 'redis:7.2',
      args: ['--requirepass', 'a'],
      env: [{ name: 'GREETING', value: 'a' }],
      readinessProbe: { exec: { command: ['redis-cli', '-a', 'a'] } },
    };
    const template = { metadata: { labels }, spec: { containers: [container] } };
    const spec = { serviceName: 'db', selector: { matchLabels: labels }, template };
    const objects = [{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }];
    placesIn(objects).filter(isPrivate).forEach(plant[how]);
    const { adoption, files } = adopted(objects);
    expect(plant.leaksIn(files['main.ts'])).not.toEqual([]);
    const printed = adoptionText(adoption, { folder: 'out', files, verbose: true, palette: PLAIN });
    expect(plant.leaksIn(printed + JSON.stringify(adoption))).toEqual([]);
  });
});
