import { existsSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { gunzipSync, gzipSync } from 'zlib';
import { sha256 } from './certify';
import { CORE } from '../../src/cli/core';
import { type Ran, runCli, temporaryFolder } from '../cli/fake';
import { web } from '../prove/manifests';

/** Goal: certificates can be written, kept and checked from the command line, and every other file is refused with a clear message. */

const folder = temporaryFolder();
const at = (name: string): string => join(folder(), name);
const run = (...args: string[]): Ran => runCli(args, CORE);

/** A certificate of a small run, with its manifest. */
function kept(): { readonly manifest: string; readonly file: string } {
  const manifest = at('web.yaml');
  writeFileSync(manifest, web());
  const file = at('web.certificate');
  expect(
    run('prove', manifest, '--scenario', 'bootstrap', '--guarantee', 'boot/completes', '--certificate', file).exitCode,
  ).toBe(0);
  return { manifest, file };
}

test('a certificate is written and verified', () => {
  const { manifest, file } = kept();
  expect(run('verify', file, manifest)).toMatchObject({ exitCode: 0, error: '' });
  const { out, exitCode } = run('verify', file);
  expect(exitCode).toBe(0);
  expect(out.replaceAll(file, 'web.certificate').replace(/[0-9,]+ states/g, 'N states')).toMatchInlineSnapshot(`
"Certificate web.certificate
  written by cdk8s-stateful 2.0.0, for Kubernetes 1.34.4, at most 1 fault in a run

StatefulSet default/web
  replicas: 3, claimTemplates: 1, podManagementPolicy: OrderedReady, updateStrategy: RollingUpdate,
  partition: 0, minReadySeconds: 0, whenScaled: Retain, whenDeleted: Retain,
  terminationGracePeriodSeconds: 30
  verified      PROVED   boot/completes            bootstrap (N states)

Taken from the certificate without a check: what pods need to become ready, whose names resolve,
what a PodDisruptionBudget allows, where pods and volumes can be, and that fewer replicas, nodes or
PVCs stand for more, also for every replica count.
Not compared with any manifests: name them after the file to check that the certificate is about
them.

Exit 0: every statement holds (1 statement).
"
`);
});

test('verify names the window "every replica count", in addition to the scenarios', () => {
  const { manifest, file } = kept();
  run(
    'prove',
    manifest,
    '--scenario',
    'bootstrap',
    '--scenario',
    'restart-all',
    '--guarantee',
    'identity/at-most-one',
    '--certificate',
    file,
  );
  expect(
    run('verify', file)
      .out.replace(/\s+/g, ' ')
      .replace(/[0-9,]+ states/g, 'N states'),
  ).toContain('verified PROVED identity/at-most-one every replica count (N states), 2 scenarios (N states) ');
  run('prove', manifest, '--scenario', 'bootstrap', '--guarantee', 'identity/at-most-one', '--certificate', file);
  expect(
    run('verify', file)
      .out.replace(/\s+/g, ' ')
      .replace(/[0-9,]+ states/g, 'N states'),
  ).toContain('verified PROVED identity/at-most-one every replica count (N states), bootstrap (N states) ');
});

test('verify names the replicas of a run if the set has more', () => {
  const { file } = kept();
  const manifest = at('five.yaml');
  writeFileSync(manifest, web('podManagementPolicy: Parallel', { replicas: 5 }));
  run(
    'prove',
    manifest,
    '--scenario',
    'claim-deleted',
    '--guarantee',
    'rollout/converges',
    '--max-states',
    '2000',
    '--certificate',
    file,
  );
  const { exitCode, out } = run('verify', file, manifest);
  expect(exitCode).toBe(0);
  expect(out.replace(/\s+/g, ' ')).toMatch(
    / verified REFUTED rollout\/converges claim-deleted \(\d+ steps of [1-4] of 5 replicas\) /,
  );
});

test('the same run writes the same bytes', () => {
  const { manifest, file } = kept();
  run('prove', manifest, '--scenario', 'bootstrap', '--guarantee', 'boot/completes', '--certificate', at('again'));
  expect(sha256(readFileSync(at('again')))).toBe(sha256(readFileSync(file)));
  const header = readFileSync(file);
  const gzip = header.subarray(header.indexOf(10, header.indexOf(10) + 1) + 1);
  // The gzip header has neither a time nor an operating system (RFC 1952).
  expect([...gzip.subarray(0, 10)]).toEqual([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, expect.any(Number), 255]);
});

test('verify fails if the certificate is about other manifests', () => {
  const { file } = kept();
  writeFileSync(at('other.yaml'), web('podManagementPolicy: Parallel'));
  const { exitCode, out } = run('verify', file, at('other.yaml'));
  expect(exitCode).toBe(1);
  expect(out).toContain(
    'The certificate is about other manifests:\n  StatefulSet default/web has changed\n' +
      '  podManagementPolicy of StatefulSet default/web is Parallel, and the certificate says OrderedReady\n',
  );
  expect(out).toContain('Exit 1: the certificate is about other manifests');
});

test('a set without statements is named and does not count as proved', () => {
  const manifest = at('two.yaml');
  // The sets have different shapes, so that each is in a shard of its own.
  writeFileSync(manifest, `${web()}---\n${web('podManagementPolicy: Parallel').replaceAll(/nginx|web/g, 'api')}`);
  const shard = ['--scenario', 'bootstrap', '--shard', '2/2', '--certificate', at('shard')];
  run('prove', manifest, '--guarantee', 'boot/completes', ...shard);
  const { exitCode, out } = run('verify', at('shard'), manifest);
  expect(exitCode).toBe(3);
  expect(out).toMatch(
    /\nThe certificate states nothing about StatefulSet default\/(web|api)\.\n\nExit 3: every statement holds \(1 statement\), but there is none about some StatefulSets\.\n$/,
  );
  // The rule is decided without an exploration, so the certificate has no evidence for it.
  run('prove', manifest, '--guarantee', 'rollout/admitted', ...shard);
  expect(run('verify', at('shard'))).toMatchObject({
    exitCode: 3,
    out: expect.stringContaining('Exit 3: the certificate states nothing, so nothing is verified.'),
  });
});

test('a false claim is reported with exit code 1', () => {
  const { file } = kept();
  // Replaces the scenario in the first line of the content. The digest matches the forged content.
  const content = gunzipSync(packed(file));
  const forged = Buffer.from(
    content.toString('latin1').replace('"scenario":"bootstrap"', '"scenario":"restart-all"'),
    'latin1',
  );
  writeFileSync(
    file,
    Buffer.concat([Buffer.from(`cdk8s-stateful certificate 1\nsha256 ${sha256(forged)}\n`), gzipSync(forged)]),
  );
  const { exitCode, out } = run('verify', file);
  expect(exitCode).toBe(1);
  expect(out).toContain(
    'WRONG         PROVED   boot/completes            restart-all: its problem is not the problem of\n',
  );
  expect(out).toContain('Exit 1: the certificate does not hold (wrong: 1 of 1 statement).');
});

/** The compressed content after the first two lines. */
function packed(file: string): Buffer {
  const bytes = readFileSync(file);
  return bytes.subarray(bytes.indexOf(10, bytes.indexOf(10) + 1) + 1);
}

describe('verify refuses with exit code 2', () => {
  const refusal = (change: (bytes: Buffer) => Uint8Array | string): Ran => {
    const { file } = kept();
    writeFileSync(file, change(readFileSync(file)));
    const ran = run('verify', file);
    expect(ran.out).toBe('');
    return { ...ran, error: ran.error.replaceAll(file, 'FILE') };
  };

  test.each([
    [
      'a certificate of another format',
      (bytes: Buffer) =>
        Buffer.concat([Buffer.from('cdk8s-stateful certificate 2\n'), bytes.subarray(bytes.indexOf(10) + 1)]),
      'FILE is a certificate of format 2, and this release reads format 1: verify it with the release that wrote it',
    ],
    ['a manifest', () => web(), 'FILE is not a certificate: prove --certificate FILE writes one'],
    ['an empty file', () => '', 'FILE is not a certificate: prove --certificate FILE writes one'],
    [
      'a file without a digest',
      (bytes) => bytes.toString('latin1').replace('sha256', 'sha257'),
      'FILE cannot be read as a certificate: its second line is not a digest',
    ],
    [
      'a file with another digest',
      (bytes) =>
        Buffer.from(
          bytes.toString('latin1').replace(/sha256 ./, (start) => (start.endsWith('0') ? 'sha256 1' : 'sha256 0')),
          'latin1',
        ),
      'FILE was changed after it was written: its content does not match its digest',
    ],
    [
      'half a certificate',
      (bytes) => bytes.subarray(0, bytes.length / 2),
      'FILE cannot be read as a certificate: it is cut off or was changed',
    ],
    [
      'a file that unpacks to too many bytes',
      () =>
        Buffer.concat([
          Buffer.from(`cdk8s-stateful certificate 1\nsha256 ${'0'.repeat(64)}\n`),
          gzipSync(Buffer.alloc(200 * 1024 * 1024)),
        ]),
      'FILE cannot be read as a certificate: it unpacks to more than 134217728 bytes',
    ],
    [
      'a file whose content is not a certificate',
      () =>
        Buffer.concat([
          Buffer.from(`cdk8s-stateful certificate 1\nsha256 ${sha256(Buffer.from('x'))}\n`),
          gzipSync(Buffer.from('x')),
        ]),
      'FILE cannot be read as a certificate: its first line does not end',
    ],
  ] as [string, (bytes: Buffer) => Uint8Array | string, string][])('%s', (_, change, message) => {
    expect(refusal(change)).toMatchObject({ exitCode: 2, error: `error: ${message}\n` });
  });

  test('a missing file, standard input and a folder', () => {
    expect(run('verify', at('none'))).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('there is no such file or directory'),
    });
    expect(run('verify', '-')).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('only manifests can come from standard input'),
    });
    expect(run('verify', folder())).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('is not a regular file'),
    });
  });

  test('prove refuses to write a certificate over a manifest or without a file name', () => {
    const { manifest } = kept();
    expect(run('prove', manifest, '--certificate', manifest)).toMatchObject({
      exitCode: 2,
      error: expect.stringContaining('is read by this run, so nothing is written over it'),
    });
    expect(run('prove', manifest, '--certificate', '')).toMatchObject({
      exitCode: 2,
      error: 'error: --certificate names no file\n',
    });
    expect(readFileSync(manifest, 'utf8')).toBe(web());
    expect(existsSync(at('none'))).toBe(false);
  });

  test('manifests that cannot be read', () => {
    const { file } = kept();
    writeFileSync(at('broken.yaml'), 'a: [');
    expect(run('verify', file, at('broken.yaml')).exitCode).toBe(2);
  });
});
