/**
 * Goal: the real nodes run under cgroup v2. A controller belongs to one hierarchy, so a machine with v1 cannot show that.
 * Method: QEMU emulates a machine with Debian's kernel and without a network, in which observe.ts starts a cluster.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../../projenrc/files';
import { CACHE, installed } from '../../engines/shared/servers';
import { systemWith } from '../layers';
import { NODE_PACKAGES } from '../machine';
import { resultOf, spawnTied } from '../processes';

/** The kernel depends on a builder of initial RAM disks. It boots without such a disk, so the smallest will do. */
const PACKAGES = [
  'linux-image-cloud-amd64',
  'tiny-initramfs',
  'ca-certificates',
  'e2fsprogs',
  'iproute2',
  'libatomic1',
  'openssl',
  'python3',
];
const SOURCES = ['nodes/guest/observe', 'nodes/machine', 'nodes/archive', 'nodes/layers', 'engines/shared/servers'];

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'guest-'));
  const repository = join(folder, 'files/repository');
  cpSync(join(ROOT, 'test/nodes'), join(repository, 'test/nodes'), { recursive: true });
  const sources = SOURCES.map((name) => `test/${name}.ts`);
  execFileSync(
    'node_modules/.bin/esbuild',
    [...sources, '--format=cjs', '--log-level=error', `--outdir=${repository}/test`],
    { cwd: ROOT },
  );
  symlinkSync(CACHE, join(repository, '.cache'));
  cpSync(process.execPath, join(folder, 'files/node'));
  const layers = systemWith(PACKAGES).reverse().join(':');
  const cached = [installed('kubernetes-1.34'), installed('coredns'), ...systemWith(NODE_PACKAGES)];
  execFileSync('unshare', ['--mount', 'bash', join(__dirname, 'disk.sh'), folder, layers, ...cached]);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function observedIn(place: string): Promise<object> {
  const boot = 'root=/dev/nvme0n1 rw console=ttyS0 quiet panic=-1 mitigations=off cgroup_no_v1=all';
  const qemu = spawnTied([
    'nice',
    'qemu-system-x86_64',
    '-accel',
    'tcg',
    '-smp',
    '1',
    '-m',
    '3G',
    '-nic',
    'none',
    '-display',
    'none',
    '-serial',
    'stdio',
    '-no-reboot',
    // The clock of the guest counts instructions, so no time limit in it depends on the speed of this machine.
    '-icount',
    'shift=0',
    '-drive',
    `file=${folder}/disk,format=raw,if=none,id=disk,snapshot=on`,
    '-device',
    'nvme,drive=disk,serial=disk',
    '-kernel',
    `${folder}/kernel`,
    '-append',
    `${boot} init=/bin/bash -- /repository/test/nodes/guest/init.sh ${place}`,
  ]);
  qemu.stdout!.pipe(process.stdout);
  const { status, stdout, stderr } = await resultOf(qemu, 28 * 60);
  if (status !== 0) throw new Error(`QEMU failed: ${stderr}`);
  const reports = [...stdout.matchAll(/observed (\{.*\})/g)].map(([, facts]) => JSON.parse(facts));
  return Object.assign({}, ...reports);
}

test.each(['container', 'host'])(
  '%s: a pod has its limits, volume and network, and loses all processes when memory runs out',
  async (place) => {
    expect(await observedIn(place)).toEqual({
      groupsAtStart: 1,
      firstProcess: 'bash',
      address: '10.96.0.1',
      limits: ['50000 100000', String(64 * 2 ** 20), '1'],
      reason: 'OOMKilled',
      exitCode: 137,
      groupsAtEnd: 0,
    });
  },
);
