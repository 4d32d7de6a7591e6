import { env, one, other, saidBy } from './server';

const said = saidBy('hygiene/mesh-init');
const ISTIO = other('Namespace', 'default', '', 'labels: {istio-injection: enabled}');
const SERVICE = other('Service', 'orders', 'spec: {selector: {app: orders}, ports: [{port: 5432}]}');
const WAIT = 'command: [sh, -c, "until nc -z orders 5432; do sleep 1; done"]';
const having = (init: string, annotations: string, ...objects: string[]) =>
  said('a:1', {
    pod: `initContainers: [{name: wait, image: "b:1", ${init}}]`,
    podMetadata: `annotations: {${annotations}}`,
    objects: [SERVICE, ...objects],
  });

it('reports an init container that connects, in either mesh', () => {
  expect(having(WAIT, '', ISTIO)).toEqual(one('warning', 'may run before the proxy of Istio'));
  expect(having(WAIT, 'linkerd.io/inject: enabled')).toEqual(one('warning', 'proxy of Linkerd'));
  expect(having(env({ DATABASE_URL: 'postgres://app@orders/shop' }), '', ISTIO)).toHaveLength(1);
  expect(having(WAIT, 'traffic.sidecar.istio.io/excludeOutboundPorts: "3306"', ISTIO)).toHaveLength(1);
});

it.each([
  [WAIT, 'sidecar.istio.io/inject: "false"'],
  [WAIT, 'sidecar.istio.io/nativeSidecar: "true"'],
  [WAIT, 'traffic.sidecar.istio.io/excludeOutboundPorts: "3306,5432"'],
  [WAIT, 'traffic.sidecar.istio.io/excludeOutboundIPRanges: 10.0.0.0/8'],
  [`${WAIT}, securityContext: {runAsUser: 1337}`, ''],
  [`${WAIT}, restartPolicy: Always`, ''],
  ['command: [sh, -c, "until nslookup orders; do sleep 1; done"]', ''],
  ['command: [chown, -R, "999:999", /var/lib/mysql]', ''],
  ['command: [chown, -R, mysql, /data]', ''],
])('accepts %s with %s', (init, annotations) => expect(having(init, annotations, ISTIO)).toEqual([]));

it('accepts a pod outside of a mesh, and ports that Linkerd skips', () => {
  expect(having(WAIT, '')).toEqual([]);
  expect(having(WAIT, 'linkerd.io/inject: enabled, config.linkerd.io/skip-outbound-ports: 5000-6000')).toEqual([]);
});
