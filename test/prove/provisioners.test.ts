import { profile, read, web } from './manifests';
import { type ProveOptions, prove, replay } from '../../src/prove';

/**
 * Goal: if a provisioner cannot provide a volume, the finding says why, and its advice makes the proof succeed. Method: a StorageClass of each
 * kind among the manifests, before and after the advice.
 */
const CLASS = 'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: standard}\n';
const made = (provisioner: string, mode = 'WaitForFirstConsumer'): string =>
  `${CLASS}provisioner: ${provisioner}\nvolumeBindingMode: ${mode}\n---`;
const ZONES = 'nodes: [{name: b, count: 3, zone: east-b}, {name: c, count: 3, zone: east-c}]\n';
const IN_ZONE = web('', { pod: 'nodeSelector: {topology.kubernetes.io/zone: east-b}' });

/** The findings of a set in the scenario `placement`, as `guarantee: reason => advice`. */
function refuted(text: string, options: ProveOptions = {}): string[] {
  const {
    sets: [{ cells }],
  } = prove(read(text), {
    ...options,
    scenarios: ['placement'],
    guarantees: ['storage/binds', 'placement/schedulable'],
  });
  return cells.flatMap(({ guarantee, diagnostic }) =>
    diagnostic === undefined ? [] : [`${guarantee}: ${diagnostic.reason} => ${diagnostic.advice}`],
  );
}

test.each([
  {
    what: 'a shared volume from a driver for disks',
    broken: made('csi.hetzner.cloud') + web().replace('[ReadWriteOnce]', '[ReadWriteMany]'),
    found:
      /^storage\/binds: csi.hetzner.cloud of class standard makes no ReadWriteMany volumes.* => if it is already applied, .*; write accessModes: \[ReadWriteOnce\]/,
    from: '[ReadWriteMany]',
    to: '[ReadWriteOnce]',
  },
  {
    what: 'a PVC with a selector',
    broken:
      made('rbd.csi.ceph.com') +
      web().replace('storageClassName', 'selector: {matchLabels: {type: data}}, storageClassName'),
    found:
      /^storage\/binds: rbd.csi.ceph.com makes no volume for a claim with a selector.* => if it is already applied, .*; leave selector out/,
    from: 'selector: {matchLabels: {type: data}}, ',
    to: '',
  },
  {
    what: 'a local volume with Immediate binding',
    broken: made('rancher.io/local-path', 'Immediate') + web(),
    found:
      /^storage\/binds: rancher.io\/local-path makes a volume on the node of its pod.* => write volumeBindingMode: WaitForFirstConsumer/,
    from: 'Immediate',
    to: 'WaitForFirstConsumer',
  },
  {
    what: 'a zonal disk with Immediate binding',
    broken: made('pd.csi.storage.gke.io', 'Immediate') + IN_ZONE,
    options: profile(ZONES),
    found:
      /^placement\/schedulable: StorageClass standard has volumeBindingMode: Immediate.* => write volumeBindingMode: WaitForFirstConsumer/,
    from: 'Immediate',
    to: 'WaitForFirstConsumer',
  },
])('the advice makes the proof succeed: $what', ({ broken, found, from, to, options }) => {
  const [first, ...others] = refuted(broken, options);
  expect(first).toMatch(found);
  expect(others).toEqual([]);
  expect(broken).toContain(from);
  expect(refuted(broken.replace(from, to), options)).toEqual([]);
});

test.each([
  ['efs.csi.aws.com', 'ReadWriteMany', '', true],
  ['ebs.csi.aws.com', 'ReadWriteMany', '', false],
  ['ebs.csi.aws.com', 'ReadWriteMany', 'Block', true],
  ['pd.csi.storage.gke.io', 'ReadOnlyMany', '', true],
  ['pd.csi.storage.gke.io', 'ReadWriteMany', 'Block', true],
  ['csi.hetzner.cloud', 'ReadWriteMany', 'Block', false],
  ['driver.longhorn.io', 'ReadWriteMany', '', true],
])('whether %s provides %s %s volumes: %s', (provisioner, accessMode, volumeMode, isMade) => {
  const text = made(provisioner) + web().replace('ReadWriteOnce', accessMode);
  const mounted =
    volumeMode === ''
      ? text
      : text
          .replace('storageClassName', `volumeMode: ${volumeMode}, storageClassName`)
          .replace(
            'volumeMounts: [{name: www, mountPath: /usr/share/nginx/html}]',
            'volumeDevices: [{name: www, devicePath: /dev/www}]',
          );
  expect(refuted(mounted)).toHaveLength(isMade ? 0 : 1);
});

test('a pod with a local volume returns to its node', () => {
  const nodesOf = (provisioner: string): (string | undefined)[] => {
    const { start, steps } = replay(read(made(provisioner) + web()), { scenario: 'drain-each-node' });
    return [
      ...new Set(
        [start, ...steps.map(({ after }) => after)].flatMap(({ pods }) =>
          pods.filter(({ name }) => name === 'web-0').map(({ node }) => node),
        ),
      ),
    ];
  };
  expect(nodesOf('rancher.io/local-path').filter((node) => node !== undefined && node !== '')).toHaveLength(1);
});

test('MicroK8s takes any access mode, and needs no node', () => {
  expect(refuted(made('microk8s.io/hostpath') + web().replace('[ReadWriteOnce]', '[ReadWriteMany]'))).toEqual([]);
  expect(refuted(made('microk8s.io/hostpath', 'Immediate') + web())).toEqual([]);
});
