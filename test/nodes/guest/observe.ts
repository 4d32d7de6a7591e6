/** Runs in the virtual machine. Starts the control plane, a node and a pod, and prints what it sees for cgroup-v2.suite.ts. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Machine } from '../machine';

/** `tail` keeps a line without an end in memory. If only `tail` were killed, the container would end with 0. */
const SCRIPT = `sleep infinity &
  until getent hosts kubernetes.default.svc.cluster.local > /data/address; do sleep 1; done
  until timeout 2 bash -c ': <> /dev/tcp/10.96.0.1/443'; do sleep 1; done
  cd /sys/fs/cgroup
  cat cpu.max memory.max memory.oom.group > /data/limits
  until [ -e /data/allocate ]; do sleep 1; done
  tail /dev/zero
  exit 0`;

const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '16Mi' } } },
};

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'store' },
  spec: {
    restartPolicy: 'Never',
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    containers: [
      {
        name: 'store',
        image: 'store:1',
        command: ['bash', '-c', SCRIPT],
        resources: { limits: { cpu: '500m', memory: '64Mi' } },
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      },
    ],
  },
};

const report = (facts: object): void => console.log(`observed ${JSON.stringify(facts)}`);
const clusterGroups = (): string[] => readdirSync('/sys/fs/cgroup').filter((name) => name.startsWith('nodes-'));

function main(): void {
  const machine = Machine.start(undefined, 1);
  report({ groupsAtStart: clusterGroups().length });
  const kubectl = (args: readonly string[], input?: string): any =>
    JSON.parse(
      execFileSync(join(machine.programs, 'kubectl'), [...args, '--output=json'], { input, encoding: 'utf8' }),
    );
  const podWith = (condition: string): any => kubectl(['wait', `--for=${condition}`, '--timeout=3m', 'pod/store']);

  machine.load('store:1', { users: {} });
  const claim = kubectl(['create', '--validate=false', '--filename=-'], JSON.stringify(CLAIM));
  kubectl(['create', '--validate=false', '--filename=-'], JSON.stringify(POD));
  const { metadata, status } = podWith('condition=Ready');
  const [first] = machine.processesOf('node-1', metadata.uid, status.containerStatuses[0].containerID.split('//')[1]);
  report({ firstProcess: readFileSync(`/proc/${first}/comm`, 'utf8').trim() });

  const volume = machine.folderOf(`pvc-${claim.metadata.uid}`);
  writeFileSync(join(volume, 'allocate'), '');
  const ended = podWith('jsonpath={.status.containerStatuses[0].state.terminated.reason}');
  const { reason, exitCode } = ended.status.containerStatuses[0].state.terminated;
  report({ reason, exitCode });
  report({ address: readFileSync(join(volume, 'address'), 'utf8').split(' ')[0] });
  report({ limits: readFileSync(join(volume, 'limits'), 'utf8').trim().split('\n') });

  Machine.stop();
  report({ groupsAtEnd: clusterGroups().length });
}

main();
