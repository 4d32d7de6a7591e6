/** Situations of claims, volumes and nodes. */
import { Scene, Wanted, classOf } from './scene';
import { Situation, Situations, remedy } from './situation';

const ONE = { replicas: 1 };
const MANUAL: Wanted = { spec: ONE, claim: { storageClassName: 'manual' } };
const DISK = { hostPath: { path: '/disk' } };
const UNSCHEDULABLE = /"Unschedulable"/;

const claimOf = (storageClassName: string): object => ({
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], storageClassName, resources: { requests: { storage: '1Gi' } } },
});

const applyAgain = (scene: Scene): Promise<string> => scene.kubectl('apply -f -', JSON.stringify(scene.manifest));
const deleted = (scene: Scene, pod: string): Promise<string> => scene.kubectl(`delete pod ${pod} --wait=false`);

/** The only pod has a disk of its node, and is deleted after something has happened to that node. */
const onItsNode =
  (event: (scene: Scene, node: string) => Promise<unknown>): Situation['make'] =>
  async (scene) => {
    const [node] = await scene.ownNodes({}, {});
    const terms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }] }];
    await scene.volume(scene.namespace, 'data-db-0', {
      local: { path: '/disk' },
      nodeAffinity: { required: { nodeSelectorTerms: terms } },
    });
    await scene.run(MANUAL);
    await event(scene, node);
    await deleted(scene, 'db-0');
    await scene.until('unschedulable', () => UNSCHEDULABLE.test(JSON.stringify(scene.pods)));
  };

const diskPressure =
  (status: string) =>
  async (scene: Scene): Promise<void> => {
    const node = `${scene.namespace}-0`;
    await scene.nodes.report(node, { conditions: [{ type: 'DiskPressure', status }] });
    await scene.until(
      'tainted',
      () => JSON.stringify(scene.nodes.find('Node', node).spec).includes('disk-pressure') === (status === 'True'),
    );
  };

/** The only pod runs with a volume that is attached to its node, and in use there. */
async function attached(scene: Scene, wanted: Wanted = MANUAL, claim = 'data-db-0'): Promise<string> {
  await scene.ownNodes({}, {});
  await scene.volume(scene.namespace, claim, { csi: { driver: 'disks.test', volumeHandle: scene.namespace } });
  await scene.run(wanted);
  return scene.pods[0].spec.nodeName;
}

const inUse = (scene: Scene, node: string): Promise<void> =>
  scene.nodes.report(node, { volumesInUse: [`kubernetes.io/csi/disks.test^${scene.namespace}`] });

const faultyNode =
  (fault: string, shown: RegExp): Situation['make'] =>
  async (scene) => {
    const [bad, good] = await scene.ownNodes({}, {});
    await scene.type(`kubectl annotate node ${bad} bench/fault=${fault} && kubectl cordon ${good}`);
    await scene.deploy({ spec: ONE });
    await scene.shows(shown);
    await scene.type(`kubectl uncordon ${good}`);
  };

const holder = (scene: Scene): object =>
  scene.podSpec({
    pod: { restartPolicy: 'Never', volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }] },
  });

const heldClaim =
  (hold: (scene: Scene) => Promise<void>): Situation['make'] =>
  async (scene) => {
    await scene.run({ spec: ONE, claim: { accessModes: ['ReadWriteOncePod'] } });
    await scene.change({ replicas: 0 });
    await scene.settled();
    await hold(scene);
    await scene.until('held', () =>
      scene.nodes.all('Pod', scene.namespace).some(({ status }) => status.phase === 'Running'),
    );
    await scene.change(ONE);
    await scene.shows(/ReadWriteOncePod access mode/);
  };

async function lostVolume(scene: Scene): Promise<void> {
  await scene.volume(scene.namespace, 'data-db-0', DISK);
  await scene.run(MANUAL);
  await scene.type(
    `kubectl delete pv ${scene.namespace} --wait=false && kubectl patch pv ${scene.namespace} -p '{"metadata":{"finalizers":null}}'`,
  );
  await scene.shows(/"Lost"/);
  await deleted(scene, 'db-0');
  await scene.shows(/non-existent persistentvolume/);
}

export const STORAGE: Situations = {
  'node-cordoned': {
    make: onItsNode((scene, node) => scene.type(`kubectl cordon ${node}`)),
    says: /^STUCK .*ties it to \S+, which is cordoned/,
  },
  'node-tainted': {
    make: onItsNode((scene, node) => scene.type(`kubectl taint node ${node} repair=disk:NoSchedule`)),
    says: /^STUCK .*has the taint repair=disk/,
  },
  'node-under-pressure': {
    make: onItsNode(diskPressure('True')),
    says: /^STUCK .*is under disk pressure/,
    person: [[/free disk space/, diskPressure('False')]],
  },
  'only-spot-nodes': {
    make: async (scene) => {
      const [node] = await scene.ownNodes({});
      await scene.type(`kubectl taint node ${node} kubernetes.azure.com/scalesetpriority=spot:NoSchedule`);
      await scene.deploy({ spec: ONE });
      await scene.shows(UNSCHEDULABLE);
    },
    says: /^STUCK .*has the taint kubernetes.azure.com\/scalesetpriority=spot/,
  },
  'request-too-large': {
    make: async (scene) => {
      await scene.run();
      await scene.update({ resources: { requests: { cpu: '16' } } });
      await scene.shows(/Insufficient cpu/);
    },
    says: /^STUCK .*db-2, which asks for 16 cpu/,
  },
  'nodes-full': {
    make: async (scene) => {
      await scene.ownNodes({});
      await scene.deploy({ spec: { replicas: 2 }, container: { resources: { requests: { memory: '6Gi' } } } });
      await scene.shows(/Insufficient memory/);
    },
    says: /^STUCK .*db-1, which finds no node with 6Gi memory left/,
    person: [[/a node with 6Gi/, (scene) => scene.nodes.add('additional', { pool: scene.pool })]],
  },
  'node-without-addresses': { make: faultyNode('addresses', /ContainerCreating/), says: /^STUCK .*gets no IP address/ },
  'node-with-full-disk': { make: faultyNode('disk', /CreateContainerError/), says: /^STUCK .*the disk of \S+ is full/ },
  'node-of-other-architecture': {
    make: async (scene) => {
      const [intel, arm] = await scene.ownNodes({}, { 'kubernetes.io/arch': 'arm64' });
      await scene.type(`kubectl cordon ${arm}`);
      await scene.run({ spec: ONE, program: { architecture: 'amd64' } });
      await scene.type(`kubectl uncordon ${arm} && kubectl cordon ${intel}`);
      await scene.change({ replicas: 2 });
      await scene.shows(/CrashLoopBackOff/);
      await scene.type(`kubectl uncordon ${intel}`);
    },
    says: /^STUCK .*db-1, .* on the arm64 node/,
  },
  'node-lost': {
    make: async (scene) => {
      await scene.ownNodes({}, {});
      await scene.run({ spec: ONE });
      await scene.nodes.switchOff(scene.nodeOf('db-0'));
      await deleted(scene, 'db-0');
    },
    says: /^STUCK .*Terminating on \S+, a node that is not ready/,
  },
  'node-lost-with-volume': {
    make: async (scene) => {
      const node = await attached(scene);
      await inUse(scene, node);
      await scene.nodes.switchOff(node);
      await deleted(scene, 'db-0');
    },
    says: /^STUCK .*Terminating on \S+, a node that is not ready/,
  },
  'attached-to-lost-node': {
    make: async (scene) => {
      const node = await attached(scene);
      await inUse(scene, node);
      await scene.nodes.switchOff(node);
      await scene.type(`kubectl cordon ${node}`);
      await scene.kubectl('delete pod db-0 --force --grace-period=0');
      await scene.shows(/^(?=.*ContainerCreating).*Multi-Attach/);
    },
    says: /^STUCK .*still attached to/,
  },
  'attached-to-ready-node': {
    make: async (scene) => {
      const node = await attached(scene);
      await inUse(scene, node);
      await scene.type(`kubectl cordon ${node}`);
      await deleted(scene, 'db-0');
      await scene.shows(/^(?=.*ContainerCreating).*Multi-Attach/);
    },
    says: /^STUCK .*still attached to/,
  },
  'deployment-with-one-disk': {
    make: async (scene) => {
      await scene.create('persistentvolumeclaims', claimOf('manual'));
      const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
      await scene.type(
        `kubectl cordon ${await attached(scene, { kind: 'Deployment', spec: ONE, pod: { volumes } }, 'data')}`,
      );
      await scene.update({ image: 'registry.test/server:2' });
      await scene.shows(/^(?=.*ContainerCreating).*Multi-Attach/);
    },
    says: /^STUCK {2}deployment\/db .*still attached to/,
  },
  'many-files': {
    make: async (scene) => {
      await scene.deploy({ spec: ONE, program: { hasManyFiles: true } });
      await scene.shows(/ContainerCreating/);
    },
    says: /^MOVES .*changes the owner of every file/,
    person: [[/^wait/, remedy]],
  },
  'claim-held-by-a-pod': {
    make: heldClaim((scene) => scene.create('pods', { metadata: { name: 'debug' }, spec: holder(scene) })),
    says: /^STUCK .*ReadWriteOncePod PVC data-db-0 the pod debug uses/,
  },
  'claim-held-by-a-job': {
    make: heldClaim((scene) =>
      scene.api.create(`/apis/batch/v1/namespaces/${scene.namespace}/jobs`, {
        metadata: { name: 'backup' },
        spec: { template: { spec: holder(scene) } },
      }),
    ),
    says: /^STUCK .*ReadWriteOncePod PVC data-db-0 the pod backup-\w+ uses/,
  },
  'claim-missing': {
    make: async (scene) => {
      await scene.deploy({
        kind: 'Deployment',
        pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
      });
      await scene.shows(UNSCHEDULABLE);
    },
    says: /^STUCK {2}deployment\/db .*whose PVC data does not exist/,
    person: [
      [/the PersistentVolumeClaim data/, (scene) => scene.create('persistentvolumeclaims', claimOf('standard'))],
    ],
  },
  'node-silent': {
    make: async (scene) => {
      await scene.ownNodes({}, {});
      await scene.run({
        spec: ONE,
        pod: { tolerations: [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute', operator: 'Exists' }] },
      });
      await scene.nodes.switchOff(scene.nodeOf('db-0'));
    },
    says: /^STUCK .*whose node \S+ is not ready/,
  },
  'class-missing': {
    make: async (scene) => {
      await scene.deploy({ spec: ONE, claim: { storageClassName: 'fast' } });
      await scene.shows(/ProvisioningFailed/);
    },
    says: /^STUCK .*names the StorageClass fast, which does not exist/,
    person: [
      [
        /the StorageClass fast/,
        async (scene) => {
          await scene.api.create('/apis/storage.k8s.io/v1/storageclasses', classOf('fast'));
          await scene.volume('fast', 'data-db-0', { ...DISK, storageClassName: 'fast' });
        },
      ],
    ],
  },
  'no-default-class': {
    make: async (scene) => {
      await scene.type('kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-');
      await scene.deploy({ spec: ONE, claim: { storageClassName: undefined } });
      await scene.shows(/FailedBinding/);
    },
    says: /^STUCK .*names no StorageClass/,
  },
  'volume-released': {
    make: async (scene) => {
      await scene.volume(scene.namespace, 'data-db-0', DISK);
      await scene.run(MANUAL);
      await scene.kubectl('delete statefulset/db pvc/data-db-0');
      await applyAgain(scene);
      await scene.until('unschedulable', () => UNSCHEDULABLE.test(JSON.stringify(scene.pods)));
    },
    says: /^STUCK .*is Released/,
  },
  'volume-deleted': {
    make: lostVolume,
    says: /^STUCK .*has lost its volume/,
    person: [
      [
        /create the PersistentVolume volume-deleted again/,
        (scene) => scene.volume(scene.namespace, '', { ...DISK, claimRef: undefined, storageClassName: 'restored' }),
      ],
    ],
  },
  'volume-made-again': {
    make: async (scene) => {
      await lostVolume(scene);
      await scene.volume(scene.namespace, 'data-db-0', DISK);
    },
    says: /^STUCK .*has lost its volume/,
  },
  'claims-of-a-pair-deleted': {
    make: async (scene) => {
      await scene.run({ spec: { replicas: 2 } });
      await scene.kubectl('delete pvc --all --wait=false');
    },
    says: /^LOSES .*db-0, db-1/,
    person: [
      [/back up/, async () => undefined],
      [/apply db again/, applyAgain],
    ],
  },
  'claim-with-finalizer': {
    make: async (scene) => {
      await scene.run({ spec: ONE });
      await scene.kubectl('patch pvc data-db-0 -p \'{"metadata":{"finalizers":["bench.test/backup"]}}\'');
      await scene.change({ replicas: 0 });
      await scene.settled();
      await scene.kubectl('delete pvc data-db-0 --wait=false');
      await scene.change(ONE);
      await scene.shows(/is being deleted/);
    },
    says: /^STUCK .*old PVC data-db-0 is stuck in Terminating/,
    replacesVolume: true,
  },
  'claim-in-a-snapshot': {
    make: async (scene) => {
      await scene.run({ spec: ONE });
      const finalizers = ['snapshot.storage.kubernetes.io/pvc-as-source-protection'];
      await scene.kubectl(`patch pvc data-db-0 -p '${JSON.stringify({ metadata: { finalizers } })}'`);
      await scene.type(
        `kubectl patch pv ${scene.volumes['data-db-0']} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`,
      );
      await scene.change({ replicas: 0 });
      await scene.settled();
      await scene.kubectl('delete pvc data-db-0 --wait=false');
      await scene.change(ONE);
      await scene.shows(/is being deleted/);
    },
    says: /^STUCK .*old PVC data-db-0 is stuck in Terminating\n.*VolumeSnapshot of this PVC is not finished/,
    // As the snapshot controller does when the snapshot is ready.
    person: [
      [
        /^wait for the VolumeSnapshot/,
        (scene) => scene.kubectl('patch pvc data-db-0 -p \'{"metadata":{"finalizers":null}}\''),
      ],
    ],
    replacesVolume: true,
  },
  'claim-is-smaller': {
    make: async (scene) => {
      await scene.deploy({ program: { only: [2], without: 'is not ready' } });
      await scene.shows(/Readiness probe failed/);
      for (const claim of ['data-db-0', 'data-db-1'])
        await scene.kubectl(`patch pvc ${claim} -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'`);
    },
    says: /^STUCK .*\n  why  data-db-2 has 1Gi and data-db-0 has 5Gi/,
    person: [
      [
        /^what db-2 needs/,
        async (scene) => {
          await scene.kubectl('wait pvc/data-db-2 --for=jsonpath={.status.capacity.storage}=5Gi');
          await remedy(scene);
        },
      ],
    ],
  },
  'file-system-grows': {
    make: async (scene) => {
      await scene.run({ spec: { replicas: 2 } });
      const conditions = [
        { type: 'FileSystemResizePending', status: 'True', lastTransitionTime: new Date().toISOString() },
      ];
      for (const claim of Object.keys(scene.volumes)) {
        await scene.api.patch(`/api/v1/namespaces/${scene.namespace}/persistentvolumeclaims/${claim}/status`, {
          status: { conditions },
        });
      }
    },
    says: /^HELD .*restart of db-0, db-1 to grow the file system/,
  },
};
