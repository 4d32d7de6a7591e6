import { one, saidBy } from './server';

const said = saidBy('hygiene/image-registry');

it.each([
  'bitnami/redis:7.2.4',
  'docker.io/bitnami/postgresql:16.4.0-debian-12-r4',
  'registry-1.docker.io/bitnami/mongodb:7.0',
  'bitnami/kafka',
  'minio/minio:RELEASE.2024-08-29T01-40-52Z',
  'vault:1.15.2',
  'consul',
  'gcr.io/kubebuilder/kube-rbac-proxy:v0.13.1',
])('reports %s', (image) =>
  expect(said(image)).toEqual(one('warning', `${image} of StatefulSet db is no longer in its registry`)),
);

it.each([
  'bitnamilegacy/redis:7.2.4',
  'bitnami/redis:latest',
  'bitnami/redis',
  'mirror.example/bitnami/redis:7.2.4',
  'bitnami/sealed-secrets-controller:0.27.1',
  'quay.io/minio/minio:latest',
  'vault:1.13.3',
  'consul:1.9',
  'hashicorp/vault:1.15.2',
  `bitnami/redis@sha256:${'a'.repeat(64)}`,
])('accepts %s', (image) => expect(said(image)).toEqual([]));

it('reports the image of an init container, and each image once', () => {
  const pod = 'initContainers: [{name: a, image: "bitnami/os-shell:12"}, {name: b, image: "bitnami/os-shell:12"}]';
  expect(said('redis:7.4', { pod })).toEqual(one('warning', 'bitnami/os-shell:12'));
});
