import { ENGINES, engineOf } from '../../src/images';
import { imageFactsOf } from '../../src/images/data-folders';
import { amd64OnlyOf } from '../../src/images/processors';
import { withdrawalOf } from '../../src/images/registries';
import { imageText } from '../../src/report/image-text';
import { withAdvice } from '../prove/rules/advised';
import { env, saidBy, server } from '../prove/rules/server';
import { diagnosticsOf } from '../prove/rules/sound';

/** Goal: a new image needs no test of its own. Method: each rule that reads a fact is tried with the example of each image. */
const IMAGES = ENGINES.flatMap((engine) =>
  (engine.images ?? []).map(({ example, repository }) => ({ engine, example, repository })),
);

const valuesIn = (value: unknown): unknown[] => [
  value,
  ...(typeof value === 'object' && value !== null ? Object.values(value).flatMap(valuesIn) : []),
];

test.each(ENGINES)('the facts of $name are data, and their sources have one line', (engine) => {
  const values = valuesIn(engine);
  expect(values.filter((value) => typeof value === 'function')).toEqual([]);
  for (const { source } of values.filter((value): value is { source: string } =>
    Object.hasOwn(value ?? {}, 'source'),
  )) {
    expect(source).toMatch(/^.{8,120}$/);
  }
});

describe.each(IMAGES)('$example', ({ engine, example, repository }) => {
  const container = { name: 'db', image: example };
  const facts = imageFactsOf(container)!;
  const at = (path: string, more = '') => ({ mounts: `{name: data, mountPath: ${path}}`, container: more });
  const dataPath = saidBy('hygiene/data-path');

  test('is found, can be pulled, and has a page', () => {
    expect([engineOf(container), facts.repository, withdrawalOf(example)]).toEqual([engine, repository, undefined]);
    expect(imageText(example)).not.toMatch(/undefined|not known\.|\[object|\{major\}/);
  });

  test('loses its data with a claim elsewhere, and keeps them after the advice', () => {
    const text = server(example, at('/elsewhere'));
    const findings = diagnosticsOf(text).filter(({ rule }) => rule === 'hygiene/data-path');
    expect(findings.map(({ severity }) => severity)).toEqual(
      facts.folders.some(({ path }) => path !== '') ? ['error'] : [],
    );
    for (const { advice, message } of findings) {
      expect(
        diagnosticsOf(withAdvice(text, advice!, message)).filter(({ rule }) => /data-path|new-volume/.test(rule)),
      ).toEqual([]);
    }
  });

  test('follows each setting that moves its data, and does not fail for a script', () => {
    for (const name of facts.folders.length === 1 ? (facts.folders[0].movedBy ?? []) : []) {
      const setting = (path: string): string =>
        name.startsWith('-') ? `args: ["${name}=${path}"]` : env({ [name]: path });
      expect(dataPath(example, at('/elsewhere', setting('/elsewhere/data')))).toEqual([]);
      expect(dataPath(example, at('/elsewhere', setting('/lost')))).toHaveLength(1);
    }
    expect(
      dataPath(example, at('/elsewhere', 'command: [sh, /start.sh]')).filter((each) => each.startsWith('error')),
    ).toEqual([]);
  });

  test('is reported for what it requires, writes and lacks, and only for that', () => {
    const { requires = [], writes = [] } = facts;
    expect(saidBy('hygiene/required-variables')(example)).toHaveLength(requires.length);
    const given = env(Object.fromEntries(requires.map(({ oneOf: [name] }) => [name, 'yes'])));
    expect(saidBy('hygiene/required-variables')(example, { container: given })).toEqual([]);
    const [said = ''] = saidBy('hygiene/read-only-root')(example, {
      container: 'securityContext: {readOnlyRootFilesystem: true}',
    });
    expect([said !== '', ...writes.map(({ path }) => said.includes(path))]).toEqual([
      writes.length > 0,
      ...writes.map(() => true),
    ]);
    expect(saidBy('hygiene/architecture')(example, { pod: 'nodeSelector: {kubernetes.io/arch: arm64}' })).toHaveLength(
      amd64OnlyOf(container) ? 1 : 0,
    );
  });
});

test.each([
  ['bitnami/redis:7.2', 'docker.io/bitnamilegacy/redis:7.2'],
  [
    `index.docker.io/bitnami/redis:7.2@sha256:${'a'.repeat(64)}`,
    `docker.io/bitnamilegacy/redis:7.2@sha256:${'a'.repeat(64)}`,
  ],
  ['minio/mc', 'quay.io/minio/mc'],
  ['vault:1.15', 'docker.io/hashicorp/vault:1.15'],
])('%s is now %s', (image, instead) => expect(withdrawalOf(image)?.instead).toBe(instead));
