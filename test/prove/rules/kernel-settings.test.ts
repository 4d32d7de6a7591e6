import { env, one, other, saidBy, withFile } from './server';

const said = saidBy('hygiene/kernel-settings');
const SYSCTL = '{name: sysctl, image: "busybox:1.37", command: [sysctl, -w, vm.max_map_count=262144]}';

it.each([
  ['elasticsearch:8.15.0', '', '262144'],
  ['opensearchproject/opensearch:2.19.1', env({ 'node.store.allow_mmap': 'true' }), '262144'],
  ['sonarqube:10.7-community', env({ SONAR_JDBC_URL: 'jdbc:postgresql://db/sonar' }), '524288'],
])('reports %s with %s', (image, container, least) =>
  expect(said(image, { container })).toEqual(one('warning', `vm.max_map_count of ${least}`)),
);

it.each([
  ['a single node', { container: env({ 'discovery.type': 'single-node' }) }],
  ['a server without mapped files', withFile('/etc/es', 'elasticsearch.yml', 'node:\n  store:\n    allow_mmap: false')],
  ['an init container that sets it', { pod: `initContainers: [${SYSCTL}]` }],
  [
    'a DaemonSet that sets it',
    { objects: [other('apps/v1 DaemonSet', 'nodes', `spec: {template: {spec: {containers: [${SYSCTL}]}}}`)] },
  ],
  ['a configuration that is not among the files', { ...withFile('/etc/es', 'a', ''), objects: [] }],
])('accepts %s', (_, parts) => expect(said('elasticsearch:8.15.0', parts)).toEqual([]));
