/** Situations in which a container does not start, crashes or is not ready. */
import { Scene, Wanted } from './scene';
import { Situations, remedy } from './situation';
import { pause } from '../../nodes/processes';

const deployed = (wanted: Wanted, shown: RegExp) => async (scene: Scene) => {
  await scene.deploy(wanted);
  await scene.shows(shown);
};

const withService = (wanted: Wanted, shown: RegExp) => async (scene: Scene) => {
  const spec = { clusterIP: 'None', publishNotReadyAddresses: true, selector: { app: 'db' } };
  await scene.create('services', { metadata: { name: 'db' }, spec });
  await deployed(wanted, shown)(scene);
};

const updated = (wanted: Wanted, container: object, shown: RegExp) => async (scene: Scene) => {
  await scene.run(wanted);
  await scene.update(container);
  await scene.shows(shown);
};

const image = (tag: string) => ({ image: `registry.test/server:${tag}` });
const limit = (memory: string) => ({ resources: { requests: { memory: '1Mi' }, limits: { memory } } });
const PULL = /ImagePullBackOff/;
const CRASH = /CrashLoopBackOff/;
const ONE = { replicas: 1 };
const PASSWORD = { env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'account', key: 'password' } } }] };
const VAULT: Wanted = { container: { image: 'hashicorp/vault:1.18.0' }, program: { isSealed: true } };

/** Unseals the pods that the words name, or else all, as they come. */
async function unseal(scene: Scene, words = ''): Promise<void> {
  for (const name of /db-\d/.exec(words) ?? ['db-0', 'db-1', 'db-2']) {
    await scene.until(`${name} runs`, () =>
      scene.pods.some(({ metadata, status }) => metadata.name === name && status.phase === 'Running'),
    );
    await scene.api.patch(`/api/v1/namespaces/${scene.namespace}/pods/${name}`, {
      metadata: { annotations: { unsealed: 'yes' } },
    });
  }
}

export const CONTAINERS: Situations = {
  'image-of-update': { make: updated({}, image('missing'), PULL), says: /^STUCK .*db-2, whose image \S+ is not found/ },
  'image-of-only-pod': {
    make: updated({ spec: ONE }, image('missing'), PULL),
    says: /^STUCK .*db-0, whose image \S+ is not found/,
  },
  'image-of-first-pod': {
    make: deployed({ container: image('missing') }, PULL),
    says: /^STUCK .*db-0, whose image \S+ is not found/,
  },
  'image-of-two-updates': {
    make: async (scene) => {
      await updated({}, image('missing'), PULL)(scene);
      await scene.update(image('crash'));
      await scene.kubectl('delete pod db-2');
      await scene.shows(CRASH);
    },
    says: /^STUCK .*db-2, whose container server keeps crashing/,
  },
  'image-after-the-fix': {
    make: async (scene) => {
      await updated({}, image('missing'), PULL)(scene);
      await scene.update(image('2'));
      await pause(2);
    },
    says: /^STUCK .*db-2, which still runs the broken image/,
  },
  'image-withdrawn': {
    make: deployed({ container: { image: 'bitnami/redis:7.2.4' } }, PULL),
    says: /^STUCK .*not in its registry any more/,
  },
  'image-is-private': { make: deployed({ container: image('private') }, PULL), says: /^STUCK .*the registry refuses/ },
  'pull-secret-missing': {
    make: deployed({ container: image('private'), pod: { imagePullSecrets: [{ name: 'registry' }] } }, PULL),
    says: /^STUCK .*the registry refuses/,
  },
  'image-rate-limit': {
    make: updated({}, image('limited'), PULL),
    says: /^STUCK .*rate limit/,
    person: [[/wait until/, remedy]],
  },
  'image-never-pulled': {
    make: deployed({ container: { imagePullPolicy: 'Never' } }, /"ErrImageNeverPull","message/),
    says: /^STUCK .*is Never/,
  },
  'image-not-loaded': {
    make: deployed({ container: { image: 'app:dev', imagePullPolicy: 'Never' } }, /"ErrImageNeverPull","message/),
    says: /^STUCK .*is Never/,
    person: [[/load the image/, remedy]],
  },
  'secret-missing': {
    make: deployed({ container: PASSWORD }, /CreateContainerConfigError/),
    says: /^STUCK .*lacks the Secret account/,
  },
  'secret-without-key': {
    make: async (scene) => {
      await scene.create('secrets', { metadata: { name: 'account' }, stringData: { user: 'db' } });
      await deployed({ container: PASSWORD }, /CreateContainerConfigError/)(scene);
    },
    says: /^STUCK .*lacks the key password in the Secret account/,
  },
  'configmap-missing': {
    make: deployed(
      {
        spec: { podManagementPolicy: 'Parallel' },
        pod: { volumes: [{ name: 'settings', configMap: { name: 'settings' } }] },
      },
      /(ContainerCreating.*){3}/,
    ),
    says: /^STUCK .*lacks the ConfigMap settings/,
  },
  'memory-of-one-member': {
    make: deployed({ container: limit('1Gi'), program: { memory: '2Gi', only: [1] } }, CRASH),
    says: /^STUCK .*db-1, .* runs out of memory at its limit of 1Gi/,
  },
  'memory-limit-lowered': {
    make: updated({ container: limit('2Gi'), program: { memory: '2Gi' } }, limit('512Mi'), CRASH),
    says: /^STUCK .*db-2, .* runs out of memory/,
  },
  'memory-in-parallel-set': {
    make: deployed(
      { spec: { podManagementPolicy: 'Parallel' }, container: limit('1Gi'), program: { memory: '2Gi', only: [0] } },
      /^(?=.*CrashLoop)(.*"ready":true){2}/,
    ),
    says: /^STUCK .*db-0, .* runs out of memory/,
  },
  'memory-without-partition': {
    make: async (scene) => {
      const wanted = {
        spec: { updateStrategy: { type: 'RollingUpdate' } },
        container: limit('1Gi'),
        program: { memory: '2Gi', only: [1] },
      };
      await scene.run({ ...wanted, program: { only: [1] } });
      const annotations = { 'bench/program': JSON.stringify(wanted.program) };
      await scene.api.patch(`/api/v1/namespaces/${scene.namespace}/pods/db-1`, { metadata: { annotations } });
      await scene.shows(CRASH);
    },
    says: /^STUCK .*db-1, .* runs out of memory/,
  },
  'memory-of-an-operator': {
    make: async (scene) => {
      const version = {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { 'type': 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      };
      await scene.api.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        metadata: { name: 'databases.bench.test' },
        spec: {
          group: 'bench.test',
          scope: 'Namespaced',
          names: { kind: 'Database', plural: 'databases' },
          versions: [version],
        },
      });
      const owner = { apiVersion: 'bench.test/v1', kind: 'Database' };
      await scene.kubectl('wait crd/databases.bench.test --for=condition=Established');
      const uid = await scene.kubectl(
        'create -f - -o jsonpath={.metadata.uid}',
        JSON.stringify({ ...owner, metadata: { name: 'orders' }, spec: { memory: '1Gi' } }),
      );
      const metadata = { ownerReferences: [{ ...owner, name: 'orders', uid, controller: true }] };
      await deployed({ metadata, container: limit('1Gi'), program: { memory: '2Gi' } }, CRASH)(scene);
    },
    says: /^STUCK .*db-0, .* runs out of memory/,
    person: [
      [
        /in Database orders: kubectl edit/,
        async (scene, words) => {
          await scene.type(`KUBE_EDITOR='sed -i s/1Gi/2Gi/' ${words.slice(words.indexOf('kubectl'))}`);
          // The part of the operator.
          await scene.update(limit(await scene.kubectl('get database orders -o jsonpath={.spec.memory}')));
        },
      ],
    ],
  },
  'slow-start': {
    make: deployed(
      { container: { livenessProbe: { tcpSocket: { port: 5432 } } }, program: { startSeconds: 300 } },
      CRASH,
    ),
    says: /^STUCK .*killed by its livenessProbe before it has started/,
  },
  'liveness-port': {
    make: deployed({ container: { livenessProbe: { httpGet: { path: '/', port: 8080 } } } }, CRASH),
    says: /^STUCK .*livenessProbe asks the wrong port: 8080/,
  },
  'readiness-port': {
    make: deployed({ container: { readinessProbe: { tcpSocket: { port: 5433 } } } }, /"running"/),
    says: /^STUCK .*readinessProbe asks the wrong port: 5433/,
  },
  'root-forbidden': {
    make: deployed(
      { container: { image: 'postgres:17.2', securityContext: { runAsNonRoot: true } } },
      /CreateContainerConfigError/,
    ),
    says: /^STUCK .*must not run as root/,
  },
  'volume-of-root': {
    make: deployed({ container: { securityContext: { runAsUser: 1001 } }, program: { needsGroup: true } }, CRASH),
    says: /^STUCK .*its user may not write/,
  },
  'older-major-version': {
    make: updated({ spec: ONE, container: { image: 'postgres:17.2' } }, { image: 'postgres:16.6' }, CRASH),
    says: /^STUCK .*postgres:16.6 cannot use the data of postgres:17.2/,
  },
  'crash-of-one-member': {
    make: deployed({ program: { without: 'crashes', only: [2] } }, CRASH),
    says: /^STUCK .*db-2, whose container server keeps crashing/,
    person: [[/what the log/, remedy]],
  },
  'dependency-gone': {
    make: async (scene) => {
      await remedy(scene);
      await scene.run({ program: { without: 'is not ready' } });
      await pause(2);
      await scene.kubectl('delete configmap remedy');
      await scene.shows(/("ready":false.*){3}/);
    },
    says: /^STUCK .*db-0, .* is no longer ready/,
    person: [[/needs to become ready/, remedy]],
  },
  'init-container-waits': {
    make: deployed(
      { pod: { initContainers: [{ name: 'wait', image: 'busybox' }] }, program: { without: 'waits' } },
      /PodInitializing/,
    ),
    says: /^STUCK .*init container wait does not end/,
    person: [[/waits for/, remedy]],
  },
  'members-wait-for-each-other': {
    make: deployed(
      { metadata: { annotations: { 'cdk8s-stateful/readiness': 'majority' } }, program: { without: 'is not ready' } },
      /"running"/,
    ),
    says: /^STUCK .*db-0, which needs members that do not exist yet/,
    person: [
      [
        /podManagementPolicy: Parallel/,
        async (scene) => {
          await scene.kubectl(
            'apply -f -',
            JSON.stringify({ ...scene.manifest, spec: { ...scene.manifest.spec, podManagementPolicy: 'Parallel' } }),
          );
          await scene.until('all there', () => scene.pods.length === 3);
          await remedy(scene);
        },
      ],
    ],
  },
  'first-pod-is-killed-alone': {
    make: withService(
      {
        container: {
          args: ['db-0.db:5432', 'db-1.db:5432', 'db-2.db:5432'],
          livenessProbe: { tcpSocket: { port: 5432 } },
        },
        program: { listensWith: 'db-2' },
      },
      CRASH,
    ),
    says: /^STUCK .*db-0, which seems to wait for its peers/,
    person: [
      [/go on if the log/, async () => undefined],
      [
        /podManagementPolicy: Parallel/,
        (scene) =>
          scene.kubectl(
            'apply -f -',
            JSON.stringify({ ...scene.manifest, spec: { ...scene.manifest.spec, podManagementPolicy: 'Parallel' } }),
          ),
      ],
    ],
  },
  'fix-waits-for-old-pods': {
    make: async (scene) => {
      const program = { memory: '512Mi', isReadyWith: 'db-0' };
      await deployed({ spec: { podManagementPolicy: 'Parallel' }, container: limit('128Mi'), program }, CRASH)(scene);
      await scene.update(limit('1Gi'));
      await scene.shows(/Readiness probe failed/);
    },
    says: /^STUCK .*db-0, .* runs out of memory .* still has the old template/,
  },
  'image-has-short-name': {
    make: async (scene) => {
      const [node] = await scene.ownNodes({});
      await scene.type(`kubectl annotate node ${node} 'bench/fault=short names'`);
      await deployed({ spec: ONE, container: { image: 'server:1' } }, /ImageInspectError/)(scene);
    },
    says: /^STUCK .*db-0, whose image server:1 names no registry/,
  },
  'vault-is-sealed': {
    make: deployed(VAULT, /"running"/),
    says: /^STUCK .*db-0, .* does not become ready/,
    person: [[/unseal/, unseal]],
  },
  'vault-updated-by-hand': {
    make: async (scene) => {
      await scene.deploy({ ...VAULT, spec: { updateStrategy: { type: 'OnDelete' } } });
      await unseal(scene);
      await scene.update({ image: 'hashicorp/vault:1.18.1' });
      await scene.settled();
    },
    says: /^HELD .*OnDelete/,
    person: [[/unseal/, unseal]],
  },
  'deployment-image': {
    make: updated({ kind: 'Deployment' }, image('missing'), PULL),
    says: /^STUCK {2}deployment\/db .* is not found/,
  },
  'deployment-memory': {
    make: deployed({ kind: 'Deployment', container: limit('1Gi'), program: { memory: '2Gi' } }, CRASH),
    says: /^STUCK {2}deployment\/db .* runs out of memory/,
  },
  'daemonset-image': {
    make: updated({ kind: 'DaemonSet' }, image('missing'), PULL),
    says: /^STUCK {2}daemonset\/db .* is not found/,
  },
  'job-secret': {
    make: deployed({ kind: 'Job', container: PASSWORD, pod: { restartPolicy: 'Never' } }, /CreateContainerConfigError/),
    says: /^STUCK {2}job\/db .* lacks the Secret account/,
  },
};
