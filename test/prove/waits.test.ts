import { read, subjectIn, web } from './manifests';
import { prove } from '../../src/prove';

/**
 * Goal: if a script waits for something that needs its own pod first, a deadlock is reported with a remedy. A wait that ends is not reported.
 */

interface Given {
  readonly script: string;
  readonly service?: string;
  readonly spec?: string;
  readonly replicas?: number;
  readonly field?: string;
}

const HEADLESS = 'clusterIP: None';
const PUBLISHED = 'clusterIP: None, publishNotReadyAddresses: true';
const PARALLEL = 'podManagementPolicy: Parallel';

const manifest = ({ script, service = HEADLESS, spec = '', replicas = 3, field = 'initContainers' }: Given): string =>
  web(spec, {
    service,
    replicas,
    claims: false,
    pod:
      field === 'initContainers'
        ? `initContainers: [{name: wait, image: 'busybox:1.36.1', command: [sh, -c, ${JSON.stringify(script)}]}]`
        : '',
  }).replace(
    '        image: nginx:1.21\n',
    `        image: nginx:1.21\n${field === 'containers' ? `        command: [sh, -c, ${JSON.stringify(script)}]\n` : ''}`,
  );

const waits = (given: Given): readonly string[] => subjectIn(manifest(given)).readiness.wait?.why ?? [];
const until = (command: string): string => `until ${command}; do echo waiting; sleep 1; done`;

it.each([
  [until('nslookup $(hostname).nginx'), {}, ['no name']],
  [until('nslookup ${HOSTNAME}.nginx.default.svc.cluster.local'), {}, ['no name']],
  ['while ! getent hosts "$HOSTNAME.nginx"\ndo\n  sleep 1\ndone', {}, ['no name']],
  [until('nslookup nginx'), {}, ['no name']],
  [until('nslookup web-0.nginx'), {}, ['no name']],
  [until('nslookup web-2.nginx'), { service: PUBLISHED }, ['later pod']],
  [until('nslookup web-2.nginx'), {}, ['no name', 'later pod']],
  [until('nslookup web-7.nginx'), { service: PUBLISHED, spec: PARALLEL }, ['no such pod']],
  [until('nslookup web-0.nginx'), { service: PUBLISHED, spec: `${PARALLEL}\n  ordinals: {start: 1}` }, ['no such pod']],
  [until('timeout 2 nc -z $(hostname).nginx 80'), { service: PUBLISHED, spec: PARALLEL }, ['no answer']],
  [until('curl -s http://nginx/'), { service: PUBLISHED, spec: PARALLEL }, ['no answer']],
  [`${until('nslookup $(hostname).nginx')}; exec nginx`, { field: 'containers' }, ['no name']],
])('%s with %j never ends', (script, given, why) => {
  expect(waits({ script, ...given })).toEqual(why);
});

it.each([
  [until('nslookup $(hostname).nginx'), { service: PUBLISHED }],
  [until('nslookup web-2.nginx'), { service: PUBLISHED, spec: PARALLEL }],
  // /etc/hosts has the pod's own name, and a Service with a cluster IP resolves at once.
  [until('nslookup $(hostname)'), {}],
  [until('nslookup nginx'), { service: 'type: ClusterIP' }],
  [until('nc -z database 5432'), {}],
  // Each pod waits for another one.
  [until('nc -z web-$((ORDINAL-1)).nginx 80'), {}],
  // Only some pods wait, or not forever.
  [`if [ "\${HOSTNAME##*-}" != 0 ]; then ${until('nslookup web-0.nginx')}; fi`, {}],
  [`[ $(hostname) = web-0 ] && exit 0; ${until('nc -z web-0.nginx 80')}`, {}],
  ['until nslookup $(hostname).nginx; do n=$((n+1)); [ $n -gt 9 ] && break; sleep 1; done', {}],
  // The script has started the server itself.
  [`nginx & ${until('curl -s http://$(hostname).nginx/')}; wait`, { field: 'containers' }],
])('%s with %j ends', (script, given) => {
  expect(waits({ script, ...given })).toEqual([]);
});

it('a wait ends if other pods answer', () => {
  const others = (name: string) => `---
apiVersion: v1
kind: Service
metadata: {name: cache}
spec: {clusterIP: None, ports: [{port: 80}], selector: {app: cache}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: other}
spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: a, image: 'a:1'}]}}}
`;
  const why = (script: string, objects: string) => subjectIn(manifest({ script }) + objects).readiness.wait?.why;
  expect(why(until('nslookup nginx'), others('cache'))).toEqual(['no name']);
  expect(why(until('nslookup nginx'), others('nginx'))).toBeUndefined();
  expect(why(until('nslookup cache'), others('web'))).toBeUndefined();
});

const bootsWith = (given: Given) =>
  prove(read(manifest(given)), { scenarios: ['bootstrap'], guarantees: ['boot/completes'] })
    .sets[0].cells.filter(({ scenario }) => scenario === 'bootstrap')
    .map(({ verdict, diagnostic }) => [verdict, diagnostic?.advice]);

it('an endless wait is refuted by the explorer, and its advice solves it', () => {
  const own = until('nslookup $(hostname).nginx');
  const later = until('nslookup web-2.nginx');
  expect(bootsWith({ script: own })).toEqual([
    ['REFUTED', 'write publishNotReadyAddresses: true in the Service nginx, or do not wait'],
  ]);
  expect(bootsWith({ script: own, service: PUBLISHED })).toEqual([['PROVED', undefined]]);
  expect(bootsWith({ script: later, service: PUBLISHED })).toEqual([
    ['REFUTED', expect.stringContaining('write podManagementPolicy: Parallel')],
  ]);
  expect(bootsWith({ script: later, service: PUBLISHED, spec: PARALLEL })).toEqual([['PROVED', undefined]]);
});

it('an endless wait is reported at its container', () => {
  const text = manifest({ script: until('nslookup $(hostname).nginx') });
  const [{ diagnostic }] = prove(read(text), { scenarios: ['bootstrap'], guarantees: ['boot/completes'] }).sets[0]
    .cells;
  expect(text.split('\n')[diagnostic!.where!.line - 1].slice(diagnostic!.where!.column - 1)).toMatch(/^\{name: wait/);
});
