import { one, other, saidBy } from './server';

const said = saidBy('hygiene/renewed-certificates');
const FOLDER = '{name: tls, mountPath: /tls}';
const FILE = '{name: tls, mountPath: /tls/tls.crt, subPath: tls.crt}';
const CERTIFICATE = other('cert-manager.io/v1 Certificate', 'server', 'spec: {secretName: tls}');
const having = (image: string, mounts: string, { pod = '', ...more }: { readonly [part: string]: unknown } = {}) =>
  said(image, {
    mounts,
    pod: `volumes: [{name: tls, secret: {secretName: tls}}], ${pod}`,
    objects: [CERTIFICATE],
    ...more,
  });

it('reports files that never change', () => {
  expect(having('a:1', FILE)).toEqual(one('warning', 'subPath never follows'));
  expect(having('a:1', '', { pod: `initContainers: [{name: copy, image: "a:1", volumeMounts: [${FOLDER}]}]` })).toEqual(
    one('warning', 'only an init container'),
  );
});

it('reports a server that does not read them again', () => {
  expect(having('postgres:17', FOLDER)).toEqual(one('warning', 'only after SELECT pg_reload_conf()'));
  expect(having('postgres:17', FOLDER, { container: 'command: [sh, -c, "watch pg_ctl reload & postgres"]' })).toEqual(
    [],
  );
  expect(having('elasticsearch:8.15.0', FOLDER)).toEqual([]);
});

it('accepts a set that is restarted, and a Secret that nothing renews', () => {
  expect(having('a:1', FILE, { metadata: 'annotations: {reloader.stakater.com/auto: "true"}' })).toEqual([]);
  expect(having('a:1', FILE, { objects: [] })).toEqual([]);
});
