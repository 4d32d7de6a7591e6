import { changed, findings } from './sound';

const rule = 'hygiene/new-volume';
const CLASS = (provisioner: string, more = '') =>
  `---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: ${provisioner}\n${more}`;
const OF_CLASS: [string, string] = [
  'accessModes: [ReadWriteOnce],',
  'accessModes: [ReadWriteOnce], storageClassName: fast,',
];
const DISK = CLASS('ebs.csi.aws.com');
const ENV = '        env:\n';

const ownFindings = (text: string): string[] => findings(text).filter((finding) => finding.startsWith(rule));
const using = (image: string, mountPath: string, ...more: [string, string][]): string =>
  changed(
    ['registry.example:5000/db:17.2', image],
    ['{name: data, mountPath: /data}', `{name: data, mountPath: ${mountPath}}`],
    ...more,
  );

describe(rule, () => {
  it.each([
    ['postgres:17.2-bookworm', '/var/lib/postgresql/data'],
    ['pgvector/pgvector:0.8.0-pg16', '/var/lib/postgresql/data/'],
    ['mysql:5.7.44', '/var/lib/mysql'],
  ])('reports %s with its data in the root of a new disk', (image, mountPath) => {
    expect(ownFindings(using(image, mountPath, OF_CLASS) + DISK)).toEqual([
      expect.stringContaining('error 23:9 the pods of StatefulSet db never start'),
    ]);
    // A new disk contains lost+found, a new folder is empty. Without the class it is unknown which of them the volume is.
    expect(ownFindings(using(image, mountPath))).toEqual([
      expect.stringContaining('warning 23:9 the pods of StatefulSet db may never start'),
    ]);
  });

  it.each([
    ['a version that ignores lost+found', using('mysql:8.4', '/var/lib/mysql', OF_CLASS) + DISK],
    [
      'a server that is told to ignore it',
      using('mysql:5.7.44', '/var/lib/mysql', OF_CLASS, [ENV, `        args: [--ignore-db-dir=lost+found]\n${ENV}`]) +
        DISK,
    ],
    ['a data folder below the mount path', using('postgres:18.1-trixie', '/var/lib/postgresql', OF_CLASS) + DISK],
    [
      'PGDATA below the mount',
      using('postgres:17.2-trixie', '/var/lib/postgresql/data', OF_CLASS, [
        ENV,
        `${ENV}        - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}\n`,
      ]) + DISK,
    ],
    ['a subPath', using('postgres:17.2-trixie', '/var/lib/postgresql/data, subPath: data', OF_CLASS) + DISK],
    [
      'another file system',
      using('postgres:17.2-trixie', '/var/lib/postgresql/data', OF_CLASS) +
        CLASS('ebs.csi.aws.com', 'parameters: {csi.storage.k8s.io/fstype: xfs}\n'),
    ],
    [
      'a provisioner that makes folders',
      using('postgres:17.2-trixie', '/var/lib/postgresql/data', OF_CLASS) +
        CLASS('rancher.io/local-path', 'volumeBindingMode: WaitForFirstConsumer\n'),
    ],
    [
      'a StatefulSet that is already running',
      `${using('postgres:17.2-trixie', '/var/lib/postgresql/data', OF_CLASS).replace('---', 'status: {replicas: 3, readyReplicas: 3}\n---')}${DISK}`,
    ],
  ])('accepts %s', (_, text) => expect(ownFindings(text)).toEqual([]));

  const RUNS_AS: [string, string] = [
    '      terminationGracePeriodSeconds: 60\n',
    '      terminationGracePeriodSeconds: 60\n      securityContext: {runAsUser: 1000}\n',
  ];

  it('reports a process that cannot write to the disk', () => {
    const message = 'cannot write to its volume at /data: it runs as user 1000';
    expect(ownFindings(changed(OF_CLASS, RUNS_AS) + DISK)).toEqual([expect.stringContaining(message)]);
    const elasticsearch =
      using('docker.elastic.co/elasticsearch/elasticsearch:8.15.0', '/usr/share/elasticsearch/data', OF_CLASS) + DISK;
    expect(ownFindings(elasticsearch)).toEqual([expect.stringContaining('it runs as user 1000')]);
    expect(
      ownFindings(
        elasticsearch.replace(
          '      terminationGrace',
          '      securityContext: {fsGroup: 1000}\n      terminationGrace',
        ),
      ),
    ).toEqual([]);
  });

  it('accepts root, and a folder that an init container has prepared', () => {
    expect(ownFindings(changed(OF_CLASS, RUNS_AS).replace('runAsUser: 1000', 'runAsUser: 0') + DISK)).toEqual([]);
    const prepared =
      '      initContainers: [{name: own, image: busybox:1.37, command: [sh, -c, chown 1000 /data], volumeMounts: [{name: data, mountPath: /data}]}]\n';
    expect(
      ownFindings(changed(OF_CLASS, RUNS_AS, ['      containers:\n', `${prepared}      containers:\n`]) + DISK),
    ).toEqual([]);
  });
});
