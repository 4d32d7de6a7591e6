import { difference } from './difference';

const service = (spec: string) => `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {${spec}}}\n`;

test.each([
  ['no difference between equal objects', 'clusterIP: None', 'clusterIP: None', []],
  ['no difference if only a default is written out', 'clusterIP: None', 'clusterIP: None, type: ClusterIP', []],
  [
    'an added field',
    'clusterIP: None',
    'clusterIP: None, publishNotReadyAddresses: true',
    ['+ Service web spec.publishNotReadyAddresses'],
  ],
  [
    'a removed field',
    'clusterIP: None, publishNotReadyAddresses: true',
    'clusterIP: None',
    ['- Service web spec.publishNotReadyAddresses'],
  ],
  [
    'a changed value',
    'ports: [{port: 80}]',
    'ports: [{port: 81, targetPort: 80}]',
    ['~ Service web spec.ports[0].port'],
  ],
  [
    'a changed number of list items',
    'ports: [{port: 80}]',
    'ports: [{name: a, port: 80}, {name: b, port: 81}]',
    ['~ Service web spec.ports'],
  ],
])('difference reports %s', (_case, before, after, lines) => {
  expect(difference(service(before), service(after))).toEqual(lines);
});

test('difference reports added and removed objects with their namespace', () => {
  const there = '{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: there}}\n';
  expect(difference(service('clusterIP: None'), `${service('clusterIP: None')}---\n${there}`)).toEqual([
    '+ ConfigMap there/c',
  ]);
  expect(difference(`${service('clusterIP: None')}---\n${there}`, service('clusterIP: None'))).toEqual([
    '- ConfigMap there/c',
  ]);
});
