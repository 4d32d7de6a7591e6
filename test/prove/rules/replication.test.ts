import { changed, findings } from './sound';

const rule = 'hygiene/replication';
const IMAGE = 'registry.example:5000/db:17.2';
const CLIENTS =
  '---\napiVersion: v1\nkind: Service\nmetadata: {name: db-rw, namespace: shop}\nspec: {selector: {app: db}, ports: [{port: 5432}]}\n';
const CONFIG = '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db, namespace: shop}\ndata: {settings: none}\n';
const ENV = '        env:\n';
const ownFindings = (image: string, ...more: [string, string][]): string[] =>
  findings(changed([IMAGE, image], ...more) + CLIENTS + CONFIG).filter((finding) => finding.startsWith(rule));

describe(rule, () => {
  it.each(['postgres:17.2-trixie', 'mysql:8.4', 'mongo:8.0', 'redis:8.2', 'grafana/grafana:11.2.0'])(
    'reports three replicas of %s behind one Service',
    (image) => {
      expect(ownFindings(image)).toEqual([
        expect.stringMatching(
          /warning 5:3 the 3 replicas of StatefulSet db are separate \w+ servers behind one Service, db-rw$/,
        ),
      ]);
      expect(ownFindings(image, ['replicas: 3', 'replicas: 1'])).toEqual([]);
    },
  );

  it('reports three single-node clusters of Elasticsearch', () => {
    const image = 'docker.elastic.co/elasticsearch/elasticsearch:8.15.0';
    expect(ownFindings(image, [ENV, `${ENV}        - {name: discovery.type, value: single-node}\n`])).toHaveLength(1);
    expect(ownFindings(image, [ENV, `${ENV}        - {name: discovery.seed_hosts, value: db-headless}\n`])).toEqual([]);
  });

  it('reports MinIO servers with folders of their own, and accepts a pool', () => {
    const minio = (argument: string) =>
      ownFindings('minio/minio:RELEASE.2024-08-29T01-40-52Z', [ENV, `        args: [server, ${argument}]\n${ENV}`]);
    expect(minio('/data')).toHaveLength(1);
    expect(minio('"http://db-{0...2}.db-headless/data"')).toEqual([]);
  });

  it.each([
    ['an option', 'mongo:8.0', ENV, '        args: [--replSet, rs0]\n'],
    ['a setting', 'postgres:17.2-trixie', `${ENV}`, '        workingDir: /patroni\n'],
    [
      'a ConfigMap that is not among the files',
      'postgres:17.2-trixie',
      ENV,
      '        envFrom: [{configMapRef: {name: other}}]\n',
    ],
  ])('accepts %s that may configure replication', (_, image, from, more) => {
    expect(ownFindings(image, [from, `${more}${from}`])).toEqual([]);
  });

  it('accepts servers without a client Service, and unknown images', () => {
    expect(
      findings(changed([IMAGE, 'postgres:17.2-trixie']) + CONFIG).filter((finding) => finding.startsWith(rule)),
    ).toEqual([]);
    expect(ownFindings('registry.example/db:1')).toEqual([]);
  });
});
