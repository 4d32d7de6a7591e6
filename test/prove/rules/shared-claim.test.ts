import { autoscaler, changed, findings } from './sound';

const rule = 'hygiene/shared-claim';
const CONFIG = '{name: config, configMap: {name: db}}';
const VOLUMES = '      volumes:\n';
const SHARED: [string, string] = [CONFIG, '{name: config, persistentVolumeClaim: {claimName: settings}}'];
const claim = (modes: string, namespace = 'shop') =>
  `---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: settings, namespace: ${namespace}}\nspec: {accessModes: [${modes}], resources: {requests: {storage: 1Gi}}}\n`;

describe(rule, () => {
  it.each(['ReadWriteOnce', 'ReadWriteOncePod'])('reports a %s claim that all replicas share', (mode) => {
    expect(findings(changed(SHARED) + claim(mode))).toEqual([
      `${rule} error 27:48 all replicas of StatefulSet db share PersistentVolumeClaim settings, which is ${mode}`,
    ]);
  });

  it('also reports one replica if an autoscaler can add more', () => {
    expect(
      findings(
        changed(SHARED, ['  replicas: 3\n', '']) +
          claim('ReadWriteOnce') +
          autoscaler().replace('minReplicas: 3', 'minReplicas: 1'),
      ),
    ).toHaveLength(1);
  });

  it.each([
    ['no file', ''],
    ['another namespace', claim('ReadWriteMany', 'other')],
  ])('asks for a claim that is in %s', (_, text) => {
    expect(findings(changed(SHARED) + text)).toEqual([
      `${rule} question 27:48 PersistentVolumeClaim settings, which all replicas of StatefulSet db share, is not among the files given`,
    ]);
  });

  it.each(['ReadWriteMany', 'ReadOnlyMany', 'ReadWriteOnce, ReadWriteMany'])('accepts a %s claim', (modes) => {
    expect(findings(changed(SHARED) + claim(modes))).toEqual([]);
  });

  it.each([
    ['a single replica', ['replicas: 3', 'replicas: 1']],
    ['pods that are tied to one node', [VOLUMES, `      nodeSelector: {kubernetes.io/hostname: node-1}\n${VOLUMES}`]],
    [
      'pods with affinity to each other',
      [
        '      affinity:\n',
        '      affinity:\n        podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}\n',
      ],
    ],
  ] as const)('accepts %s', (_, change) => {
    expect(findings(changed(SHARED, change) + claim('ReadWriteOnce'))).toEqual([]);
  });

  const DATA: [string, string] = [
    '  volumeClaimTemplates:\n  - metadata: {name: data}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n',
    '',
  ];
  const POSTGRES: [string, string] = ['registry.example:5000/db:17.2', 'postgres:17.2-trixie'];
  const servers = (volume: string, mount = 'mountPath: /var/lib/postgresql/data, subPath: data') =>
    findings(
      changed(
        POSTGRES,
        ['mountPath: /data}', `${mount}}`],
        [CONFIG, `${CONFIG}\n      - {name: data, ${volume}}`],
        DATA,
      ) + claim('ReadWriteMany'),
    ).filter((line) => line.startsWith(rule));

  it.each(['persistentVolumeClaim: {claimName: settings}', 'nfs: {server: nas, path: /db}'])(
    'reports servers that share a data directory on %s',
    (volume) => {
      expect(servers(volume)).toEqual([
        expect.stringContaining('all replicas of StatefulSet db are postgresql servers on one data directory'),
      ]);
      expect(servers(volume, 'mountPath: /var/lib/postgresql/data, subPathExpr: $(POD_NAME)')).toEqual([]);
      expect(servers(volume, 'mountPath: /backup')).toEqual([]);
    },
  );

  it('reports a claim without a matching volume, also for a single replica', () => {
    const volume = (size: string) =>
      `---\napiVersion: v1\nkind: PersistentVolume\nmetadata: {name: disk}\nspec: {storageClassName: manual, capacity: {storage: ${size}}, accessModes: [ReadWriteMany], nfs: {server: nas, path: /db}}\n`;
    const text =
      changed(SHARED, ['replicas: 3', 'replicas: 1']) +
      claim('ReadWriteMany').replace('accessModes', 'storageClassName: manual, accessModes');
    expect(findings(text + volume('1Mi')).filter((line) => line.startsWith(rule))).toEqual([
      expect.stringContaining(
        'PersistentVolumeClaim settings, which the pods of StatefulSet db mount, never gets a volume',
      ),
    ]);
    expect(findings(text + volume('100Gi')).filter((line) => line.startsWith(rule))).toEqual([]);
  });

  it('accepts a volume that a claim template replaces', () => {
    const text =
      changed([CONFIG, `${CONFIG}\n      - {name: data, persistentVolumeClaim: {claimName: settings}}`]) +
      claim('ReadWriteOnce');
    expect(findings(text).filter((line) => line.startsWith(rule))).toEqual([]);
  });
});
