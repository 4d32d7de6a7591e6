/** Goal: the steps do what they say to objects and to Helm. The control plane is real, and the pods run no process. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Adoption, AdoptionStep } from '../../../src/adopt';
import { LIVE_INPUT } from '../../../src/adopt/release/leftovers';
import { shellWord } from '../../../src/advice/kubectl';
import { Bench } from '../../cluster-bench/bench';
import { installed } from '../../engines/shared/servers';
import { renderedText } from '../releases';

const CLI = `node ${resolve(__dirname, '../../../lib/cli/index.js')}`;

const folder = mkdtempSync(join(tmpdir(), 'adopt-objects-'));
let bench: Bench;
beforeAll(async () => {
  bench = await Bench.start();
});
afterAll(async () => {
  await bench.end();
  rmSync(folder, { recursive: true });
});

const type = (commands: string): Promise<string> =>
  bench.type(`set -e; cd ${folder}; PATH=${join(installed('helm'), 'programs', 'bin')}:$PATH\n${commands}`, '', 300);

async function adopt(input: string, out: string, options = ''): Promise<Adoption> {
  await type(`${input} | ${CLI} adopt --out ${out} --output json=${out}.json ${options}`);
  return JSON.parse(readFileSync(join(folder, `${out}.json`), 'utf8'));
}

async function take(steps: readonly AdoptionStep[], out: string): Promise<void> {
  for (const { commands } of steps.filter((each) => each.commands.length > 0))
    await type(`cd ${out}; sh -c ${shellWord(commands.join(' && '))}`);
}

const web = (strategy: string, chart: string): string => `
apiVersion: v1
kind: Service
metadata: { name: nginx, labels: { app.kubernetes.io/instance: web, helm.sh/chart: ${chart} } }
spec: { clusterIP: None, selector: { app: web }, ports: [{ name: web, port: 80, targetPort: web }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: web, labels: { app.kubernetes.io/instance: web, helm.sh/chart: ${chart} } }
spec:
  replicas: 2
  serviceName: nginx
  updateStrategy: { type: ${strategy} }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: nginx, image: 'nginx:1.27', ports: [{ name: web, containerPort: 80 }], volumeMounts: [{ name: www, mountPath: /www }] }
  volumeClaimTemplates:
    - { metadata: { name: www }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1G } } } }
`;

/** Installs the release `web` of the chart `site` in a new namespace. */
async function install(namespace: string, manifest: string): Promise<void> {
  mkdirSync(join(folder, `chart-${namespace}`, 'templates'), { recursive: true });
  writeFileSync(join(folder, `chart-${namespace}`, 'Chart.yaml'), 'apiVersion: v2\nname: site\nversion: 1.0.0\n');
  writeFileSync(join(folder, `chart-${namespace}`, 'templates', 'all.yaml'), manifest);
  await type(`helm install web ./chart-${namespace} -n ${namespace} --create-namespace`);
  await bench.settled(namespace);
}

const objectsIn = (namespace: string): Promise<string> =>
  type(
    `kubectl get statefulset,service,pvc -n ${namespace} -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid}{"\\n"}{end}'`,
  );

test.each(['RollingUpdate', 'OnDelete'])(
  'a live set with %s keeps its objects in the steps, in the rollback, and without Helm',
  async (strategy) => {
    const namespace = strategy.toLowerCase();
    await install(namespace, web(strategy, 'site-1.0.0'));
    const before = await objectsIn(namespace);
    const { way, back } = await adopt(`${LIVE_INPUT} -n ${namespace}`, namespace);
    const forget = way.findIndex(({ commands }) => commands.includes('sh owner.sh forget'));
    await take([...way.slice(0, forget), ...back, ...way], namespace);
    expect(await objectsIn(namespace)).toBe(before);
    expect(await type(`helm list --short -n ${namespace}`)).toBe('');
  },
);

test('a password in a variable reaches its Secret unchanged, and comes back in the rollback', async () => {
  const password = `correct "horse" \\ 'ä' #%\tstaple`;
  const variable = JSON.stringify({ name: 'ADMIN_PASSWORD', value: password });
  await install(
    'password',
    web('RollingUpdate', 'site-1.0.0').replace('name: nginx, image', () => `name: nginx, env: [${variable}], image`),
  );
  const { way, back } = await adopt(`${LIVE_INPUT} -n password`, 'password');
  const variablesOfPod = async () =>
    JSON.parse(await type('kubectl get pod web-0 -n password -o jsonpath={.spec.containers[0].env}'));
  const forget = way.findIndex(({ commands }) => commands.includes('sh owner.sh forget'));
  const copy = way.filter(({ commands }) => commands.join().includes('--patch-file'));
  await take([...way.slice(0, forget), ...copy], 'password');
  const { valueFrom } = (await variablesOfPod())[0];
  const { data } = JSON.parse(await type(`kubectl get secret ${valueFrom.secretKeyRef.name} -n password -o json`));
  expect(Buffer.from(data[valueFrom.secretKeyRef.key], 'base64').toString()).toBe(password);
  await take(back, 'password');
  expect(await variablesOfPod()).toEqual([JSON.parse(variable)]);
  await take(way, 'password');
  expect(await variablesOfPod()).toEqual([{ name: 'ADMIN_PASSWORD', valueFrom }]);
});

test('helm uninstall deletes a set although it has the annotation, which is why no step uses it', async () => {
  await install('uninstall', web('RollingUpdate', 'site-1.0.0'));
  await type(
    'kubectl annotate statefulset web -n uninstall helm.sh/resource-policy=keep; helm uninstall web -n uninstall --keep-history',
  );
  expect(await type('kubectl get statefulset -n uninstall -o name')).toBe('');
});

test.each(['postgresql-replicated', 'redis-sentinel'])(
  'the live objects of %s give the same new objects as its rendering',
  async (name) => {
    writeFileSync(
      join(folder, `${name}.yaml`),
      renderedText(name).replaceAll('namespace: default', `namespace: ${name}`),
    );
    await type(`kubectl create namespace ${name}; kubectl apply -f ${name}.yaml`);
    const [live, written] = [
      await adopt(`${LIVE_INPUT} -n ${name}`, `${name}-live`),
      await adopt(`cat ${name}.yaml`, name),
    ];
    const open = ({ account }: Adoption): string[] =>
      account.filter(({ fate }) => fate === 'open').map(({ field }) => field);
    expect(open(live)).toEqual(open(written));
    await type(`diff ${name}-live/${live.manifest} ${name}/${written.manifest}`);
  },
);
