/** Goal: a certain accident fails, a likely one is a warning, and a routine change is neither, in sets and Deployments. */
import { affectedBy } from '../../src/plan/report';
import { planText } from '../../src/report/plan/text';
import { changed, CLAIM, DEPLOYMENT, planOf } from './manifests';

type Edit = readonly [from: string, to: string];

const image = (name: string): Edit => ['example.com/notes:2.4.0', name];
const ids = (fields: string): Edit => ['securityContext: {}', `securityContext: { ${fields} }`];
const field = (line: string): Edit => ['env: []', line];
const variable = (name: string, value: string) => field(`env: [{ name: ${name}, value: "${value}" }]`);
const path = (folder: string): Edit => ['mountPath: /data', `mountPath: ${folder}`];
const init = (script: string, more = ''): Edit => [
  'containers:',
  `initContainers: [{ name: init, image: busybox, command: [sh, -c, "${script}"], ${more}
        volumeMounts: [{ name: files, mountPath: /mnt }] }]\n      containers:`,
];
const mysql = (name: string, ...more: Edit[]): Edit[] => [image(name), path('/var/lib/mysql'), ...more];
const OLD_OPTION = field('args: [--default-authentication-plugin=mysql_native_password]');
const OLD_PROBE = field('readinessProbe: { exec: { command: [sh, -c, "mysqladmin ping"] } }');
const BOTH_PROBES = field('readinessProbe: { exec: { command: [sh, -c, "mariadb-admin ping || mysqladmin ping"] } }');
const ON_MISMATCH = 'fsGroup: 5, fsGroupChangePolicy: OnRootMismatch';
const READ_ONLY = field('env: []\n          securityContext: { readOnlyRootFilesystem: true }');
const NO_CAPABILITIES = field('securityContext: { capabilities: { drop: [ALL] } }');
const AS_ROOT = 'securityContext: { runAsUser: 0 },';

const CASES: readonly (readonly [title: string, before: Edit[], after: Edit[], result: string])[] = [
  ['a minor version', [], [image('example.com/notes:2.5.0')], ''],
  ['a digest', [], [image(`example.com/notes:2.4.0@sha256:${'a'.repeat(64)}`)], ''],
  ['another registry', [], [image('mirror.example.com/team/notes:2.4.0')], ''],
  ['a new year', [image('notes:2025.12.1')], [image('notes:2026.1.0')], ''],
  ['another commit', [image('notes:3fa9c01')], [image('notes:7be0d12')], ''],
  ['a major version', [], [image('example.com/notes:3.0.0')], 'WARNING engine-version'],
  ['an older version', [], [image('example.com/notes:2.3.9')], 'WARNING engine-version'],
  ['another program', [], [image('example.com/wiki:2.4.0')], 'WARNING engine-version'],
  ['the next series of MySQL', mysql('mysql:8.0.39'), mysql('mysql:8.4.2'), 'WARNING engine-version'],
  ['MariaDB after MySQL 8', mysql('mysql:8.0.39'), mysql('mariadb:11.4.3'), 'BREAKS engine-version'],
  ['Meilisearch', [image('meilisearch:v1.14.0')], [image('meilisearch:v1.15.0')], 'BREAKS engine-version'],
  [
    'Meilisearch that upgrades',
    [image('meilisearch:v1.14.0')],
    [image('meilisearch:v1.15.0'), variable('MEILI_EXPERIMENTAL_DUMPLESS_UPGRADE', 'true')],
    'WARNING engine-version',
  ],
  ['a dropped option', mysql('mysql:8.0.39', OLD_OPTION), mysql('mysql:8.4.2', OLD_OPTION), 'BREAKS start'],
  ['an option that is still there', mysql('mysql:8.0.39', OLD_OPTION), mysql('mysql:8.0.40', OLD_OPTION), ''],
  ['a dropped program', mysql('mariadb:11.4.2'), mysql('mariadb:11.4.2', OLD_PROBE), 'BREAKS start'],
  ['a program with a fallback', mysql('mariadb:11.4.2'), mysql('mariadb:11.4.2', BOTH_PROBES), ''],
  ['a fault that the old pods have too', mysql('mariadb:11.4.2', OLD_PROBE), mysql('mariadb:11.4.3', OLD_PROBE), ''],
  ['a probe of an unknown port', [], [field('readinessProbe: { tcpSocket: { port: web } }')], 'BREAKS start'],
  ['root under runAsNonRoot', [], [ids('runAsNonRoot: true'), init('true', AS_ROOT)], 'BREAKS start'],
  [
    'root with an exception',
    [ids('runAsNonRoot: true')],
    [ids('runAsNonRoot: true'), init('true', AS_ROOT.replace('0', '0, runAsNonRoot: false'))],
    '',
  ],
  ['runAsNonRoot for an unknown image', [], [ids('runAsNonRoot: true')], 'WARNING start'],
  ['runAsNonRoot with a user', [], [ids('runAsNonRoot: true, runAsUser: 7, fsGroup: 7')], ''],
  ['a home on a read-only root', [], [READ_ONLY, variable('HOME', '/tmp')], 'WARNING start'],
  ['a home on a volume', [], [READ_ONLY, variable('HOME', '/data/home')], ''],
  ['root without capabilities', mysql('mysql:8.4.2'), mysql('mysql:8.4.2', NO_CAPABILITIES), 'WARNING start'],
  [
    'its own user without capabilities',
    mysql('mysql:8.4.2'),
    mysql('mysql:8.4.2', NO_CAPABILITIES, ids('runAsUser: 999')),
    '',
  ],
  ['another user', [ids('runAsUser: 0')], [ids('runAsUser: 7')], 'BREAKS file-owner'],
  ['another user with fsGroup', [ids('runAsUser: 0')], [ids('runAsUser: 7, fsGroup: 7')], ''],
  ['another user with chown', [ids('runAsUser: 0')], [ids('runAsUser: 7'), init('chown -R 7 /mnt', AS_ROOT)], ''],
  ['a user for an unknown image', [], [ids('runAsUser: 7')], 'WARNING file-owner'],
  [
    'OnRootMismatch',
    [ids(`runAsUser: 0, ${ON_MISMATCH}`)],
    [ids(`runAsUser: 7, ${ON_MISMATCH}`)],
    'WARNING file-owner',
  ],
  ['root', [ids('runAsUser: 7')], [ids('runAsUser: 0')], ''],
  [
    'another kind of database',
    [variable('DB_TYPE', 'sqlite')],
    [variable('DB_TYPE', 'postgres')],
    'WARNING engine-setting',
  ],
  ['another log level', [variable('LOG_LEVEL', 'info')], [variable('LOG_LEVEL', 'debug')], ''],
  ['a mount that moves alone', [], [path('/files')], 'WARNING engine-setting'],
  [
    'a mount that moves with its setting',
    [variable('DATA_DIR', '/data/a')],
    [path('/b'), variable('DATA_DIR', '/b/a')],
    '',
  ],
  ['a new PVC at a new path', [], [path('/fast'), ['claimName: notes', 'claimName: fast']], 'BREAKS new-volume'],
  [
    'a script that empties a database',
    mysql('mysql:8.4.2'),
    mysql('mysql:8.4.2', init('rm -rf /mnt/*')),
    'DATA LOSS data-loss',
  ],
  [
    'a script that may',
    mysql('mysql:8.4.2'),
    mysql('mysql:8.4.2', init('[ -e /mnt/a ] || rm -rf /mnt/*')),
    'WARNING data-loss',
  ],
  ['a script that tidies', mysql('mysql:8.4.2'), mysql('mysql:8.4.2', init('rm -rf /mnt/lost+found')), ''],
];

const AS_SET = changed(
  changed(DEPLOYMENT, 'Deployment', 'StatefulSet'),
  'strategy: { type: Recreate }',
  'serviceName: notes',
);

function worst(before: string, after: string): string {
  const [first] = affectedBy(planOf(before, after)).flatMap(({ consequences }) => consequences);
  return first.fails || first.headline === 'WARNING' ? `${first.headline} ${first.rule}` : '';
}

describe.each([
  ['a Deployment', DEPLOYMENT],
  ['a StatefulSet', AS_SET],
])('%s', (_, workload) => {
  const edited = (edits: Edit[]) => `${CLAIM}---\n${edits.reduce((text, edit) => changed(text, ...edit), workload)}`;

  test.each(CASES)('%s', (_title, before, after, result) => {
    expect(worst(edited(before), `${edited(after)}---\n${changed(CLAIM, 'notes', 'fast')}`)).toBe(result);
  });

  const withVolume = (source: string): Edit[] => [
    ['volumeMounts: [', 'volumeMounts: [{ name: more, mountPath: /more }, '],
    ['volumes: [', `volumes: [{ name: more, ${source} }, `],
  ];

  test('a second claim that is not mounted any more is named, also if no manifest has it', () => {
    const before = edited(withVolume('persistentVolumeClaim: { claimName: uploads }'));
    expect(planText(planOf(before, edited([])))).toMatch(/^WARNING[^]*uploads\s+stays\s+behind/);
  });

  test('a known server that looks in its other claim lacks its data', () => {
    const more = withVolume('persistentVolumeClaim: { claimName: uploads }');
    const postgres = (folder: string) => edited([image('postgres:17.2'), variable('PGDATA', folder), ...more]);
    expect(worst(postgres('/data/a'), postgres('/more/a'))).toBe('BREAKS new-volume');
  });

  test('a new volume needs an fsGroup for a user other than root', () => {
    expect(worst('', edited([ids('runAsUser: 7')]))).toBe('WARNING start');
    expect(worst('', edited([ids('runAsUser: 7, fsGroup: 7')]))).toBe('');
  });

  test('the value of a Secret is not shown', () => {
    const withValue = (value: string) => `${edited([field('envFrom: [{ secretRef: { name: a } }]')])}---
{ apiVersion: v1, kind: Secret, metadata: { name: a }, stringData: { DB_PATH: ${value} } }`;
    const text = planText(planOf(withValue('hidden-1'), withValue('hidden-2')));
    expect(text).toMatch(/^WARNING[^]*DB_PATH/);
    expect(text).not.toContain('hidden');
  });

  test('another backend of Vault fails, and no restart is advised', () => {
    const vault = (backend: string) => `${edited([image('openbao:2.1.0'), ...withVolume('configMap: { name: a }')])}---
apiVersion: v1
kind: ConfigMap
metadata: { name: a }
data: { config.hcl: "storage \\"${backend}\\" {\\n}" }
`;
    const text = planText(planOf(vault('file'), vault('raft')));
    expect(text).toMatch(/^BREAKS[^]*storage file -> raft/);
    expect(text).not.toContain('rollout restart');
  });
});

test('the pods of a CronJob are judged too', () => {
  const backup = (tag: string) => `apiVersion: batch/v1
kind: CronJob
metadata: { name: backup }
spec:
  schedule: "@daily"
  jobTemplate:
    spec:
      template:
        spec: { restartPolicy: Never, containers: [{ name: dump, image: "mariadb:${tag}", command: [mysqldump] }] }
`;
  expect(worst(backup('10.11'), backup('11.4'))).toBe('BREAKS start');
});
