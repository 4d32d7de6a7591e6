/** Goal: one round of the sidecar asks for the right size, or for none. curl, df and sleep are faked. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { script } from '../../src/constructs/scripts/script';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const GIB = 2 ** 20;

interface Round {
  readonly request?: string;
  readonly capacity?: string;
  /** In KiB. */
  readonly room?: number;
  readonly share?: number;
  readonly peers?: readonly [name: string, request: string, capacity: string][];
  readonly limits?: { storage?: string; maxStorage?: string };
  /** The size that the storage has refused. */
  readonly infeasible?: string;
  /** The code and the message with which the API server refuses a size. */
  readonly refusal?: [number, string];
}

const claimOf = (name: string, request: string, capacity: string) => ({
  kind: 'PersistentVolumeClaim',
  metadata: { name, resourceVersion: '7', annotations: { note: '{"storage": "9Ti"}' } },
  spec: { resources: { requests: { storage: request } } },
  status: { capacity: { storage: capacity } },
});

const CURL = `for word; do [ "$last" != --data ] || data=$word; last=$word; done
case $data$last in
  *labelSelector*) cat list ;;
  *'"spec"'*) printf '%s %s\\n' "$data" "\${last##*&}" >> patches; cat answer ;;
  '{'*) printf '%s\\n' "$data" >> reports; cat own ;;
  *) cat own ;;
esac`;

/** Returns the size that the sidecar asks for, and the id of the refusal that it reports. */
function roundOf(shell: string[], round: Round): string {
  const { request = '10Gi', capacity = request, room = 9.8 * GIB, share = 0.1, peers = [], limits, refusal } = round;
  const own = claimOf('data-db-0', request, capacity);
  if (round.infeasible)
    Object.assign(own.status, {
      allocatedResources: { storage: round.infeasible },
      allocatedResourceStatuses: { storage: 'ControllerResizeInfeasible' },
    });
  const used = Math.floor(room * share);
  const files = {
    'bin/curl': `#!/bin/sh\n${CURL}`,
    'bin/df': `#!/bin/sh\necho Filesystem; echo disk 0 ${used} ${Math.floor(room) - used}`,
    'bin/sleep': '#!/bin/sh\n[ "$1" != 10 ] || kill 0; exec /bin/sleep 20',
    'own': JSON.stringify(own, null, 1),
    'list': JSON.stringify({ kind: 'PersistentVolumeClaimList', items: peers.map((peer) => claimOf(...peer)) }),
    'answer': JSON.stringify(refusal ? { kind: 'Status', message: refusal[1], code: refusal[0] } : own),
    'limits/data.storage': limits?.storage ?? '10Gi',
    'limits/data.maxStorage': limits?.maxStorage ?? '200Gi',
    'volumes/data/file': '',
    'namespace': 'shop',
    'token': '',
    'patches': '',
    'reports': '',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder(), name, '..'), { recursive: true });
    writeFileSync(join(folder(), name), text, { mode: 0o755 });
  }
  const places = { volumes_folder: 'volumes', limits_folder: 'limits', token_folder: '.', started_file: 'started' };
  const text = script('shared/grow-volumes.sh', {
    ...places,
    checked_annotation: 'at',
    refusal_annotation: 'refusal',
    report_period: 3600,
  });
  const env = { PATH: `${folder()}/bin:${process.env.PATH}`, POD_NAME: 'db-0', SELECTOR: 'app%3Ddb' };
  spawnSync('setsid', ['--wait', ...shell, '-c', text], { cwd: folder(), env, stdio: 'ignore', timeout: 30_000 });
  const linesOf = (file: string) => readFileSync(join(folder(), file), 'utf8').split('\n').slice(0, -1);
  const sizes = linesOf('patches').map(
    (line) => `${/"storage": "(\w+)"/.exec(line)![1]}${line.includes('dryRun') ? '?' : ''}`,
  );
  const reports = linesOf('reports').map(
    (line) => /\((.*?)\)/.exec(JSON.parse(line).metadata.annotations.refusal ?? '(fine)')![1],
  );
  return [...sizes, ...reports].join(' ');
}

const FULL = { share: 0.67 };

describe.each([[['dash']], [['bash', '--posix']]])('in %j', (shell) => {
  // A size with a question mark is a dry run.
  test.each<[string, Round, string]>([
    ['a volume with room', { share: 0.66 }, '20Gi? fine'],
    ['a filling volume', FULL, '20Gi fine'],
    ['the last step', { ...FULL, limits: { maxStorage: '15Gi' } }, '15Gi fine'],
    ['the limit', { ...FULL, limits: { maxStorage: '10Gi' } }, 'growth-at-limit'],
    ['a limit below the size', { limits: { maxStorage: '5Gi' } }, 'fine'],
    ['a step that is under way', { ...FULL, request: '20Gi', capacity: '10Gi' }, 'fine'],
    ['a step that the storage refuses', { request: '20Gi', capacity: '10Gi', infeasible: '20Gi' }, '15Gi fine'],
    ['a refused step of odd size', { request: '15Gi', capacity: '10Gi', infeasible: '15Gi' }, '12Gi fine'],
    ['a lower request that is not tried yet', { request: '15Gi', capacity: '10Gi', infeasible: '20Gi' }, 'fine'],
    ['the least step that is refused', { request: '11Gi', capacity: '10Gi', infeasible: '11Gi' }, 'growth-infeasible'],
    ['a step that gave no room', { ...FULL, request: '20Gi' }, 'growth-not-resized'],
    ['a folder of a large disk', { ...FULL, room: 500 * GIB }, 'growth-not-measured'],
    ['a capacity that the cloud has rounded up', { ...FULL, capacity: '50Gi', room: 49 * GIB }, '100Gi fine'],
    ['decimal sizes', { ...FULL, request: '10G', room: 9 * GIB, limits: { storage: '1Gi' } }, '19072Mi fine'],
    ['terabytes', { ...FULL, request: '4Ti', room: 4000 * GIB, limits: { maxStorage: '16Ti' } }, '8192Gi fine'],
    ['a raised storage', { limits: { storage: '12.5Gi' } }, '12800Mi fine'],
    [
      'a larger peer',
      {
        peers: [
          ['data-db-1', '40Gi', '40Gi'],
          ['data-db-2', '20Gi', '20Gi'],
        ],
      },
      '40Gi fine',
    ],
    ['a peer above the limit', { peers: [['data-db-1', '1Ti', '1Ti']] }, '200Gi fine'],
    ['a peer whose request waits', { peers: [['data-db-1', '40Gi', '10Gi']] }, '20Gi? fine'],
    [
      'a PVC of another template',
      {
        peers: [
          ['log-db-1', '40Gi', '40Gi'],
          ['data-db-old-1', '40Gi', '40Gi'],
        ],
      },
      '20Gi? fine',
    ],
    ['no limit', { ...FULL, limits: { maxStorage: '' } }, 'growth-without-limit'],
    ['a conflict', { ...FULL, refusal: [409, 'the object has been modified'] }, '20Gi'],
    [
      'a policy whose message has quotes',
      { ...FULL, refusal: [403, 'policy "x" says \\ $(no)\n`no`'] },
      '20Gi growth-refused',
    ],
  ])('%s', (_, round, expected) => expect(roundOf(shell, round)).toBe(expected));
});
