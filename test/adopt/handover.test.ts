/** Goal: the last steps keep all that the database needs, under each tool. bench/handover.suite.ts types them. */
import { loadAll } from 'js-yaml';
import { adopted, find, manifestOf, podIn } from './adopted';
import { rendering } from './releases';
import { backups, ofArgoCd, ofFlux, ofHelm, otherChart, web } from './releases/surroundings';
import type { Adopted } from '../../src/adopt';
import * as handover from '../../src/adopt/steps/handover';

const database = (): any[] => rendering('postgresql-default');
const application = (): any => web('library/postgres:17', 'shop-postgresql', 'postgres-password');
const commandsOf = ({ adoption }: Adopted): string[] => adoption.way.flatMap(({ commands }) => commands);
const markedBy = (result: Adopted): string[] =>
  commandsOf(result)
    .filter((each) => each.includes(' annotate --overwrite '))
    .join(' ')
    .split(' ');

const TOOLS = [
  { tool: 'Helm', mark: 'helm.sh/resource-policy=keep', deploy: ofHelm },
  {
    tool: 'Flux HelmRelease',
    mark: 'helm.sh/resource-policy=keep',
    deploy: (all: any[]) => ofFlux(ofHelm(all), 'helm', 'flux-system'),
  },
  {
    tool: 'Flux Kustomization',
    mark: 'kustomize.toolkit.fluxcd.io/prune=disabled',
    deploy: (all: any[]) => ofFlux(all, 'kustomize', 'flux-system'),
  },
  {
    tool: 'Argo CD',
    mark: 'argocd.argoproj.io/sync-options=Prune=false,Delete=false',
    deploy: (all: any[]) => ofArgoCd(all),
  },
];

describe.each(TOOLS)('a subchart under $tool, from an input without Secrets', ({ tool, mark, deploy }) => {
  const input = deploy([...database(), ...backups(), application()].filter(({ kind }) => kind !== 'Secret'));
  let result: Adopted;
  beforeAll(() => {
    result = adopted(input);
  });

  test('marks all that a pod or a kept object names, and nothing of the application', () => {
    expect(result.adoption).toMatchObject({ exitCode: 0, owner: { tool } });
    expect(markedBy(result)).toEqual(
      expect.arrayContaining([
        mark,
        'statefulset/shop-postgresql',
        'service/shop-postgresql',
        'secret/shop-postgresql',
        'serviceaccount/shop-postgresql',
        'cronjob/shop-postgresql-dump',
        'persistentvolumeclaim/shop-postgresql-dumps',
        'configmap/shop-postgresql-dump-settings',
      ]),
    );
    expect(JSON.stringify([commandsOf(result), result.files['kept.yaml']])).not.toMatch(/shop-web|owner\.sh forget/);
  });

  test('the new owner gets no mark of the old one, and cannot prune the claim', () => {
    const kept = loadAll(result.files['kept.yaml']);
    expect(JSON.stringify([...manifestOf(result), ...kept])).not.toMatch(
      /tracking-id|toolkit\.fluxcd\.io\/name|meta\.helm\.sh|"bitnami\//,
    );
    expect(
      Object.entries(find(kept, 'PersistentVolumeClaim').metadata.annotations).map((each) => each.join('=')),
    ).toContain(mark);
  });

  test('without the marks, plan warns against the steps', () => {
    const { planHandover } = handover;
    const spy = jest
      .spyOn(handover, 'planHandover')
      .mockImplementation((...args) => ({ ...planHandover(...args), marks: {} }));
    const {
      exitCode,
      judgement: { failures },
    } = adopted(input).adoption;
    spy.mockRestore();
    expect(exitCode).toBe(1);
    expect(failures.join('\n')).toMatch(/^Secret shop-postgresql would be deleted[^]*^DATA LOSS shop-postgresql/m);
  });
});

test('the Application of a database alone is removed, and keeps its Namespace and what another one owns', () => {
  const objects = otherChart('shop-data');
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } };
  const result = adopted([
    ...ofArgoCd([namespace, ...objects.filter(({ kind }) => kind !== 'Secret')]),
    ...ofArgoCd([find(objects, 'Secret')], 'secrets'),
  ]);
  expect(markedBy(result)).toEqual(expect.arrayContaining(['namespace/default', 'persistentvolumeclaim/shop-data']));
  expect(markedBy(result)).not.toContain('secret/shop-postgresql');
  expect(commandsOf(result)).toContain('sh owner.sh gone');
  expect(result.adoption.exitCode).toBe(0);
});

test('Argo CD, which may track by the labels of the selector, keeps the claims of old replicas', () => {
  const claim = 'persistentvolumeclaim/redis-data-shop-redis-replicas-0';
  expect(commandsOf(adopted(ofArgoCd(rendering('redis-default')))).join(' ')).toMatch(
    new RegExp(`get ${claim} .*Prune=false`),
  );
  expect(commandsOf(adopted(rendering('redis-default'))).join(' ')).not.toContain(claim);
});

test.each([
  { name: 'mongodb-replicated', uid: undefined, words: /switch off its subchart.*shop-mongodb-headless:27017/ },
  {
    name: 'postgresql-default',
    uid: 'live',
    words: /Switch off the database's subchart.*shop-postgresql:5432 and Secret shop-postgresql/,
  },
])('the last steps for $name say where the application finds it', ({ name, uid, words }) => {
  const input = [...rendering(name), application()].map((each) => ({ ...each, metadata: { ...each.metadata, uid } }));
  expect(
    adopted(input)
      .adoption.way.map((step) => step.words)
      .join('\n'),
  ).toMatch(words);
});

test('the objects of an application in the same chart stay with the release', () => {
  const objects = otherChart();
  const metadata = { ...find(objects, 'Secret').metadata, name: 'shop-web' };
  const own = { ...metadata, labels: { ...metadata.labels, 'app.kubernetes.io/name': 'web' } };
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: own,
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  };
  const result = adopted([...objects, service, { apiVersion: 'v1', kind: 'ConfigMap', metadata: own }]);
  expect(JSON.stringify([commandsOf(result), result.files['kept.yaml']])).not.toMatch(/shop-web|owner\.sh forget/);
});

test.each([
  { csi: { driver: 'files.example.com', nodePublishSecretRef: { name: 'share' } } },
  { azureFile: { secretName: 'share', shareName: 'files' } },
])('the Secret of the volume %j is marked', (source) => {
  const objects = otherChart();
  podIn(objects).volumes.push({ name: 'files', ...source });
  podIn(objects).containers[0].volumeMounts.push({ name: 'files', mountPath: '/files' });
  expect(markedBy(adopted(objects))).toContain('secret/share');
});

test('a live claim is kept without its volume, and a rollback lets Argo CD apply it without its default class', () => {
  const objects = otherChart('shop-data');
  const claim = find(objects, 'PersistentVolumeClaim');
  claim.metadata.annotations = { 'pv.kubernetes.io/bound-by-controller': 'yes' };
  Object.assign(claim.spec, { volumeName: 'pvc-1', storageClassName: 'standard' });
  const {
    files,
    adoption: { back },
  } = adopted(ofArgoCd(objects));
  expect(find(loadAll(files['kept.yaml']), 'PersistentVolumeClaim').spec).toEqual({
    ...claim.spec,
    volumeName: undefined,
  });
  expect(back.flatMap(({ commands }) => commands).join(' ')).toMatch(
    /annotate persistentvolumeclaim\/shop-data kubectl.kubernetes.io\/last-applied-configuration- .*owner.sh resume/,
  );
});

test('the sets of two releases are not adopted together', () => {
  const other = JSON.parse(JSON.stringify(otherChart()).replaceAll('shop', 'blog'));
  expect(() => adopted([...otherChart(), ...other])).toThrow('the input has 2 releases');
});
