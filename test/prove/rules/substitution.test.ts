import { join } from 'node:path';
import { Chart, ChartProps, Size, Testing } from 'cdk8s';
import { dump, loadAll } from 'js-yaml';
import { shop } from './database';
import { Engine, StatefulDatabase } from '../../../src';
import { CORE } from '../../../src/cli/core';
import { findDamage } from '../../../src/input/units/script-damage';
import { runCli } from '../../cli/fake';
import { inScratchRepository } from '../../cli/scratch-repository';
import { deployment } from '../../connections/clients';
import { kustomization, merge, plan, yaml } from '../../input/merge/repository';
import { frozenText } from '../../released/frozen';

inScratchRepository();

const released = (version: string) =>
  frozenText(join(__dirname, `../../engines/postgresql/testdata/released-${version}.yaml.gz`));
const VARIABLES = { substitute: { STAGE: 'production' } };
const UNREADABLE = { substituteFrom: [{ kind: 'Secret', name: 'cluster' }] };
const OLD = released('1.2.0');

const inBlocks = (objects: unknown[]): string => objects.map((object) => dump(object)).join('---\n');

const repository = (manifests: string, postBuild?: object) => ({
  'cluster/apps.yaml': yaml(kustomization('apps', './apps', { postBuild })),
  'apps/db.yaml': manifests,
});

it.each<[string, number, string, object]>([
  ['the scripts of 1.2.0', 1, OLD, VARIABLES],
  ['the scripts of 1.1.0', 1, released('1.1.0'), VARIABLES],
  ['old scripts with variables that only the cluster has', 1, OLD, UNREADABLE],
  ['old scripts without any variable', 0, OLD, { substitute: {} }],
  ['escaped scripts', 0, OLD.replaceAll('$', '$$$$'), VARIABLES],
  ['disabled objects', 0, disabled(OLD), VARIABLES],
  [
    'the present scripts with a variable of the user',
    0,
    inBlocks(loadAll(shop())).replaceAll('shop:42', 'shop:${TAG}'),
    UNREADABLE,
  ],
])('for %s, prove and plan exit with %d', (_, code, manifests, postBuild) => {
  merge(repository(manifests), repository(manifests, postBuild));
  const { sets, exitCode } = plan();
  expect(sets[0].consequences.some(({ rule }) => rule === 'substitution')).toBe(code === 1);
  expect(exitCode).toBe(code);
  expect(runCli(['prove', '.', '--guarantee', 'hygiene/substitution'], CORE)).toMatchObject({ exitCode: code });
});

it('plan stops an edit of a set whose scripts were damaged before', () => {
  merge(repository(OLD, VARIABLES), repository(OLD.replace('replicas: 3', 'replicas: 4'), VARIABLES));
  expect(plan().text).toContain('postBuild of Flux');
});

describe('with the latest defaults', () => {
  const synthesized = (chartProps: ChartProps): any[] => {
    const chart = new Chart(Testing.app(), 'shop', chartProps);
    const engine = Engine.postgresql({ version: '17' });
    const props = { engine, replicas: 3, storage: Size.gibibytes(1) };
    new StatefulDatabase(chart, 'db', props).addDatabase('shop').connect(deployment(chart));
    return Testing.synth(chart);
  };
  const planOf = (objects: any[]) => {
    merge({ 'README.md': '' }, repository(inBlocks(objects), VARIABLES));
    return plan();
  };

  it('whole scripts pass', () => expect(planOf(synthesized({ namespace: 'shop' })).exitCode).toBe(0));

  it.each<ChartProps>([{ namespace: 'shop-${STAGE}' }, { labels: { stage: '${STAGE}' } }])(
    'plan stops %j that kustomize has added',
    ({ namespace, labels }) => {
      const objects = synthesized({});
      for (const { metadata } of objects)
        Object.assign(metadata, { namespace, labels: { ...metadata.labels, ...labels } });
      const { exitCode, text } = planOf(JSON.parse(JSON.stringify(objects)));
      expect(text.replace(/\s+/g, ' ')).toContain('write ${STAGE} also in the program');
      expect(exitCode).toBe(1);
    },
  );

  it.each<ChartProps>([{ namespace: 'shop-${STAGE}' }, { labels: { stage: '${STAGE}' } }])(
    'and passes %j in the program',
    (props) => expect(planOf(synthesized(props)).exitCode).toBe(0),
  );
});

function disabled(manifests: string): string {
  const objects = loadAll(manifests) as any[];
  for (const { metadata } of objects)
    metadata.annotations = { ...metadata.annotations, 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' };
  return inBlocks(objects);
}

it.each([
  ['echo ${items[0]}', true],
  ['echo ${name-other}', true],
  ['echo ${@}', true],
  ['${file.name}', true],
  ['echo ${HOSTNAME##*-}', false],
  ['echo ${1:-a}', false],
  ['id=1; echo ${id}', false],
  ['for id in 1; do echo $$${id}; done', false],
])('finds the damage in %s', (script, isUnparsable) => {
  expect(findDamage(script, {})).toMatchObject({ isUnparsable });
});

it.each([
  'echo ${DOMAIN} ${STAGE:=test} ${APP,,}',
  'id=1; echo $${id} $id $$id',
  'PORT="${PORT}"',
  'echo $${items[0]}',
  'host: ${HOSTNAME}',
])('accepts %s', (script) => expect(findDamage(script, {})).toBeUndefined());
