/** Objects that stand beside a database in a release, and the marks that tools put on all of them. */
import { Chart, exec, fromSecret } from './chart';

const parent = new Chart('web', '1.0.0', { isOld: true });

/** The Deployment of a parent chart. It does not start without this key of the database's Secret. */
export function web(image: string, secret: string, key: string): any {
  const container = parent.container('web', image, {
    command: ['sleep', 'infinity'],
    env: { PASSWORD: fromSecret(secret, key) },
  });
  const deployment: any = parent.set('shop-web', { containers: [container] }, 'Deployment');
  Object.assign(deployment.spec.template.spec, { serviceAccountName: undefined, terminationGracePeriodSeconds: 1 });
  return JSON.parse(JSON.stringify(deployment));
}

const postgresql = new Chart('postgresql', '17.1.0', { appVersion: '17.6.0' });

/** A CronJob of the PostgreSQL chart, with a claim and a ConfigMap that only it names. */
export const backups = (): any[] =>
  JSON.parse(
    JSON.stringify([
      postgresql.claim('shop-postgresql-dumps'),
      postgresql.configMap('shop-postgresql-dump-settings', { PGHOST: 'shop-postgresql' }),
      postgresql.object('batch/v1', 'CronJob', 'shop-postgresql-dump', {
        spec: {
          schedule: '@yearly',
          jobTemplate: {
            spec: {
              template: {
                spec: {
                  restartPolicy: 'Never',
                  securityContext: { fsGroup: 1001 },
                  containers: [
                    {
                      name: 'dump',
                      image: 'docker.io/bitnami/postgresql:17.6.0-debian-12-r4',
                      command: ['sh', '-ec', 'pg_dumpall -U postgres -f "/dumps/$HOSTNAME.sql"; ls /dumps'],
                      env: [{ name: 'PGPASSWORD', valueFrom: fromSecret('shop-postgresql', 'postgres-password') }],
                      envFrom: [{ configMapRef: { name: 'shop-postgresql-dump-settings' } }],
                      volumeMounts: [{ name: 'dumps', mountPath: '/dumps' }],
                    },
                  ],
                  volumes: [{ name: 'dumps', persistentVolumeClaim: { claimName: 'shop-postgresql-dumps' } }],
                },
              },
            },
          },
        },
      }),
    ]),
  );

const START = `export PGDATA=/data/cluster
if [ ! -e $PGDATA ]; then
  initdb -U postgres --pwfile <(printenv PASSWORD) > /dev/null
  echo 'host all all all scram-sha-256' >> $PGDATA/pg_hba.conf
fi
chmod 700 $PGDATA
exec postgres -c listen_addresses='*' -c unix_socket_directories=/tmp`;

/** A chart that is not Bitnami's, so its image stays. With `claim`, the data are on a claim that is an object of the chart. */
export function otherChart(claim?: string): any[] {
  const chart = new Chart('postgresql', '1.5.0');
  const ports = { postgresql: [5432, 'postgresql'] } as const;
  const server = chart.container('postgresql', 'library/postgres:17', {
    command: ['bash', '-ec', START],
    securityContext: { runAsUser: 999, privileged: false, seLinuxOptions: {} },
    ports: { postgresql: 5432 },
    env: { PASSWORD: fromSecret(chart.fullName, 'postgres-password') },
    mounts: { '/tmp': 'empty-dir', '/data': 'data' },
    probe: exec('pg_isready -h 127.0.0.1'),
  });
  const volumes = claim ? { data: { persistentVolumeClaim: { claimName: claim } } } : undefined;
  return JSON.parse(
    JSON.stringify([
      ...(claim ? [chart.claim(claim)] : []),
      chart.account(),
      chart.secret({ 'postgres-password': 'postgres-pass' }),
      chart.service(`${chart.fullName}-hl`, ports, { isHeadless: true }),
      chart.service(chart.fullName, ports),
      chart.set(chart.fullName, {
        serviceName: `${chart.fullName}-hl`,
        claim: claim ? undefined : 'data',
        containers: [server],
        volumes,
      }),
    ]),
  );
}

const withMetadata = (objects: readonly any[], field: string, values: (each: any) => object): any[] =>
  objects.map((each) => ({
    ...each,
    metadata: { ...each.metadata, [field]: { ...each.metadata[field], ...values(each) } },
  }));

/** @param group `helm` for a HelmRelease, `kustomize` for a Kustomization */
export const ofFlux = (objects: readonly any[], group: string, namespace: string): any[] =>
  withMetadata(objects, 'labels', () => ({
    [`${group}.toolkit.fluxcd.io/name`]: 'shop',
    [`${group}.toolkit.fluxcd.io/namespace`]: namespace,
  }));

export const ofArgoCd = (objects: readonly any[], application = 'shop'): any[] =>
  withMetadata(objects, 'annotations', ({ kind, metadata }) => ({
    'argocd.argoproj.io/tracking-id': `${application}:/${kind}:default/${metadata.name}`,
  }));

export const ofHelm = (objects: readonly any[], release = 'shop'): any[] =>
  withMetadata(objects, 'annotations', () => ({
    'meta.helm.sh/release-name': release,
    'meta.helm.sh/release-namespace': 'default',
  }));
