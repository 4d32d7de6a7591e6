import { changed, findings } from './sound';
import { correctedReference, isValidReference } from '../../../src/images/reference';

/** The findings of this rule. The images of these tests break other rules too. */
const own = (text: string) => findings(text).filter((finding) => finding.startsWith('hygiene/image-tag'));

const DIGEST = `sha256:${'0123'.repeat(16)}`;
const IMAGE = 'registry.example:5000/db:17.2';
const SIDECAR = (image: string) => `      - {name: agent, image: "${image}"}\n      volumes:\n`;

describe('hygiene/image-tag', () => {
  it.each(['nginx', 'nginx:latest', 'registry.example:5000/db'])('reports %s', (image) => {
    expect(own(changed([IMAGE, JSON.stringify(image)]))).toEqual([
      `hygiene/image-tag warning 18:9 the image ${image} of StatefulSet db names no version: container db`,
    ]);
  });

  it.each([
    ['Quay.io/CoreOS/Etcd:v3.6.4', 'Quay.io/coreos/etcd:v3.6.4'],
    ['quay.io/coreos/etcd :v3.6.4', 'quay.io/coreos/etcd:v3.6.4'],
    ['quay.io/coreos/etcd:v3.6.4:latest', 'quay.io/coreos/etcd:v3.6.4'],
    ['https://quay.io/coreos/etcd:v3.6.4', 'quay.io/coreos/etcd:v3.6.4'],
    ['\u201cnginx:1.27\u201d', 'nginx:1.27'],
    ['nginx\u00a0:1.27', 'nginx:1.27'],
    ['nginx:', 'nginx'],
    ['db@sha256:12', undefined],
  ])('reports the invalid name %j, and accepts the one that it advises', (image, meant) => {
    expect(own(changed([IMAGE, JSON.stringify(image)]))).toEqual([
      `hygiene/image-tag error 18:9 no pod of StatefulSet db starts: container db has ${JSON.stringify(image)}, which is not a valid image name`,
    ]);
    expect(correctedReference(image)).toBe(meant);
    if (meant !== undefined)
      expect(own(changed([IMAGE, JSON.stringify(meant)])).filter((each) => each.includes(' error '))).toEqual([]);
  });

  it('checks a long name quickly', () => {
    expect(isValidReference(`${'a'.repeat(1_000_000)}.`)).toBe(false);
  });

  it('reports an image of several containers once', () => {
    expect(own(changed([IMAGE, 'db'], ['      volumes:\n', SIDECAR('db')]))).toEqual([
      'hygiene/image-tag warning 18:9 the image db of StatefulSet db names no version: containers db, agent',
    ]);
  });

  it.each(['postgres:17', 'docker.io/library/postgres:18'])(
    'reports %s, whose tag moves to another release of Debian',
    (image) => {
      expect(own(changed([IMAGE, JSON.stringify(image)]))).toEqual([
        `hygiene/image-tag warning 18:9 the image ${image} of StatefulSet db names no release of Debian: container db`,
      ]);
    },
  );

  it.each([
    'postgres:17-trixie',
    'postgres:17.5',
    'registry.example/postgres:17',
    'nginx:1.27',
    `nginx@${DIGEST}`,
    `nginx:latest@${DIGEST}`,
    'localhost/a__b/c-d.e:1',
    '[::1]:5000/db:1',
    '${IMAGE}',
    'nginx:${TAG}',
  ])('accepts %s', (image) => {
    expect(own(changed([IMAGE, JSON.stringify(image)]))).toEqual([]);
  });

  it('accepts an init container without a version, because it ends', () => {
    expect(
      own(changed(['      volumes:\n', '      initContainers: [{name: init, image: busybox}]\n      volumes:\n'])),
    ).toEqual([]);
  });
});
