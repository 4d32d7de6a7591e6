/** Situations in which the API server, a finalizer or the spec itself keeps a workload from going on. */
import { Scene, Wanted } from './scene';
import { Situation, Situations, remedy } from './situation';

const WEBHOOKS = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations';
const NEXT = { image: 'registry.test/server:2' };

const withQuota =
  (hard: object, wanted: Wanted): Situation['make'] =>
  async (scene) => {
    await scene.create('resourcequotas', { metadata: { name: 'team' }, spec: { hard } });
    await scene.kubectl('wait quota/team --for=jsonpath={.status.used}');
    await scene.deploy(wanted);
    await scene.shows(/^(?=.*"ready":true).*exceeded quota/);
  };

const held =
  (spec: object, kind?: Wanted['kind']): Situation['make'] =>
  async (scene) => {
    await scene.run({ kind });
    await scene.change(spec);
    await scene.update(NEXT);
    await scene.kubectl(`wait ${kind ?? 'statefulset'}/db --for=jsonpath={.status.observedGeneration}=3`);
    if (kind === undefined) await scene.settled();
  };

const terminating =
  (wanted: Wanted): Situation['make'] =>
  async (scene) => {
    await scene.run({ spec: { replicas: 1 }, ...wanted });
    await scene.kubectl('delete pod db-0 --wait=false');
  };

const enforce = (scene: Scene, level: string): Promise<string> =>
  scene.type(`kubectl label namespace ${scene.namespace} pod-security.kubernetes.io/enforce=${level}`);

export const CONTROLLERS: Situations = {
  'quota-of-memory': {
    make: withQuota(
      { 'requests.memory': '300Mi', 'pods': '2' },
      { container: { resources: { requests: { memory: '200Mi' } } } },
    ),
    says: /^STUCK .*db-1, .*the quota team has no room/,
  },
  'quota-of-claims': {
    make: withQuota({ 'requests.storage': '1Gi' }, {}),
    says: /^STUCK .*db-1, .*the quota team has no room/,
  },
  'quota-of-deployment': {
    make: withQuota({ pods: '1' }, { kind: 'Deployment' }),
    says: /^STUCK {2}deployment\/db .*the quota team has no room/,
  },
  'account-missing': {
    make: async (scene) => {
      await scene.deploy({ pod: { serviceAccountName: 'db' } });
      await scene.shows(/FailedCreate/);
    },
    says: /^STUCK .*the ServiceAccount db does not exist/,
  },
  'update-is-privileged': {
    make: async (scene) => {
      await enforce(scene, 'baseline');
      await scene.run();
      await scene.update({ securityContext: { privileged: true } });
      await scene.shows(/violates PodSecurity/);
    },
    says: /^STUCK .*db-2, .*Pod Security level baseline/,
  },
  'webhook-down': {
    make: async (scene) => {
      await scene.api.create(WEBHOOKS, {
        metadata: { name: 'inject' },
        webhooks: [
          {
            name: 'inject.bench.test',
            admissionReviewVersions: ['v1'],
            sideEffects: 'None',
            // The Service does not exist, so the API server calls nothing.
            clientConfig: { service: { namespace: scene.namespace, name: 'injector' } },
            namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': scene.namespace } },
            rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
          },
        ],
      });
      await scene.kubectl('get mutatingwebhookconfiguration inject');
      await scene.deploy();
      await scene.shows(/failed calling webhook/);
    },
    says: /^STUCK .*the webhook inject.bench.test does not answer/,
    person: [[/delete the configuration/, (scene) => scene.type('kubectl delete mutatingwebhookconfiguration inject')]],
  },
  'name-taken': {
    make: async (scene) => {
      await scene.create('pods', { metadata: { name: 'db-1' }, spec: scene.podSpec() });
      await scene.deploy();
      await scene.shows(/"ready":true/);
    },
    says: /^STUCK .*db-1, whose name is taken/,
  },
  'pod-with-finalizer': {
    make: async (scene) => {
      await scene.run({ spec: { replicas: 1 } });
      await scene.kubectl('patch pod db-0 -p \'{"metadata":{"finalizers":["bench.test/hold"]}}\'');
      await scene.kubectl('delete pod db-0 --wait=false');
    },
    says: /^STUCK .*the finalizer bench.test\/hold blocks/,
  },
  'pod-does-not-stop': {
    make: terminating({ program: { hangs: true } }),
    says: /^STUCK .*stuck in Terminating/,
    person: [[/restart the kubelet/, remedy]],
  },
  'pod-stops-slowly': {
    make: terminating({ pod: { terminationGracePeriodSeconds: 3600 }, program: { hangs: true } }),
    says: /^MOVES .*shutting down/,
    finish: remedy,
  },
  'partition-forgotten': {
    make: held({ updateStrategy: { rollingUpdate: { partition: 2 } } }),
    says: /^HELD .*partition 2/,
  },
  'pair-updated-by-hand': {
    make: held({ replicas: 2, updateStrategy: { type: 'OnDelete', rollingUpdate: null } }),
    says: /^HELD .*OnDelete/,
  },
  'deployment-paused': {
    make: async (scene) => {
      await scene.run({ kind: 'Deployment' });
      await scene.kubectl('rollout pause deployment/db');
      await scene.update(NEXT);
      await scene.until(
        'seen',
        async () => (await scene.kubectl('get deployment db -o jsonpath={.status.updatedReplicas}')) === '',
      );
    },
    says: /^HELD {3}deployment\/db .*paused/,
  },
  'scaled-to-zero': {
    make: async (scene) => {
      await scene.run({ spec: { replicas: 2 } });
      await scene.change({ replicas: 0 });
      await scene.settled();
    },
    says: /^HELD .*scaled to 0/,
  },
  'budget-blocks-drain': {
    make: async (scene) => {
      const [first] = await scene.ownNodes({});
      await scene.run({ spec: { replicas: 2 } });
      await scene.nodes.add('spare', { pool: scene.pool });
      await scene.kubectl('create pdb db --selector=app=db --max-unavailable=0');
      await scene.type(`kubectl cordon ${first}`);
      await scene.kubectl('wait pdb/db --for=jsonpath={.status.currentHealthy}=2');
    },
    says: /^HELD .*from being drained/,
    finish: (scene) => scene.type(`kubectl drain ${scene.namespace}-0 --timeout=2m`),
  },
};
