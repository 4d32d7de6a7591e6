/** Programs and plain manifests of a database with its application, and what `plan` says of a change of them. */
import { planOf } from './manifests';
import type { Plan } from '../../src/plan';
import { affectedBy, failsRun } from '../../src/plan/report';
import { planText } from '../../src/report/plan/text';
import { synthesized } from '../docs/program';
import { resource, yaml } from '../input/merge/repository';

export const database = (name: string, props = ''): string =>
  `const ${name} = new StatefulDatabase(chart, '${name}', { name: '${name}', replicas: 3, storage: Size.gibibytes(1),
    engine: Engine.postgresql({ version: '17' }), ...{ ${props} } });`;

export const API =
  "const api = new Deployment(chart, 'api', { metadata: { name: 'api' }, containers: [{ image: 'shop:1' }] });";

export const program = (...lines: readonly string[]): string => yaml(...synthesized(lines.join('\n')));

const pods = (name: string, container: object, more: object = {}) => ({
  selector: { matchLabels: { app: name } },
  template: { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'main', ...container }], ...more } },
});

export const service = (name: string, app = name) =>
  resource('v1', 'Service', name, { spec: { selector: { app }, ports: [{ port: 5432 }] } });

export const server = (name: string, container: object = {}, metadata: object = {}, spec: object = {}) =>
  resource(
    'apps/v1',
    'StatefulSet',
    name,
    {
      spec: {
        serviceName: name,
        ...pods(name, {
          image: 'postgres:17.5',
          env: [
            { name: 'PGDATA', value: '/data/17' },
            { name: 'POSTGRES_PASSWORD', value: 'example' },
          ],
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
          ...container,
        }),
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        ],
        ...spec,
      },
    },
    metadata,
  );

export const client = (...hosts: readonly string[]) =>
  resource('apps/v1', 'Deployment', 'api', {
    spec: pods('api', {
      image: 'shop:1',
      env: hosts.map((host, index) => ({ name: `URL_${index}`, value: `postgres://${host}:5432/shop` })),
    }),
  });

export const cronJob = (name: string, command: string, spec: object = {}) =>
  resource('batch/v1', 'CronJob', name, {
    spec: {
      schedule: '0 3 * * *',
      jobTemplate: {
        spec: {
          template: {
            spec: {
              restartPolicy: 'Never',
              containers: [{ name: 'main', image: 'tools:1', command: ['sh', '-c', command] }],
            },
          },
        },
      },
      ...spec,
    },
  });

export function answerOf(plan: Plan) {
  const rows = affectedBy(plan);
  const ids = (test: (consequence: any) => boolean) => [
    ...new Set(
      rows.flatMap(({ name, consequences }) => consequences.filter(test).map(({ rule }) => `${name}/${rule}`)),
    ),
  ];
  return {
    exitCode: plan.exitCode,
    rows: rows.map(({ name, consequences }) => `${consequences[0].headline} ${name}`),
    failing: ids(failsRun),
    warnings: ids(({ headline }) => headline === 'WARNING'),
    text: planText(plan).replace(/\s+/g, ' '),
  };
}

export const answer = (old: string, written: string) => answerOf(planOf(old, written));
