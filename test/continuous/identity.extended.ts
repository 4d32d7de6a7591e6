/** Goal: without a key, pgBackRest gets the kind of identity that EKS has given the pod. No store is asked. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceOf } from '../../projenrc/scripts';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const IRSA = { AWS_WEB_IDENTITY_TOKEN_FILE: '/token' };

/** @param help the exit status of pgBackRest when it is asked about an option */
function optionOf(name: string, keyType: string, variables: object, help = 0): string {
  const settings = `repo1-type=s3\nrepo1-s3-region=eu-central-2\nrepo1-s3-key-type=${keyType}\nkeys=${folder()}\n`;
  writeFileSync(join(folder(), 'backups.ini'), settings);
  const script = `${sourceOf('postgresql/continuous/repository.sh')}
    pgbackrest() { return ${help}; }; use_bucket backups; echo "$PGBACKREST_REPO1_S3_${name}"`;
  const env = { PATH: process.env.PATH, configuration: folder(), copy_folder: folder(), ...variables };
  return execFileSync('sh', ['-ec', script], { env, encoding: 'utf8' }).trim();
}

test.each([
  ['auto', IRSA, 'web-id'],
  ['auto', { AWS_CONTAINER_CREDENTIALS_FULL_URI: 'http://localhost/credentials' }, 'pod-id'],
  ['auto', {}, ''],
  ['shared', IRSA, ''],
])('the key type %s with %o', (written, variables, override) => {
  expect(optionOf('KEY_TYPE', written, variables)).toBe(override);
});

test.each([
  [IRSA, 'sts.eu-central-2.amazonaws.com'],
  [{ ...IRSA, AWS_REGION: 'us-gov-west-1' }, 'sts.us-gov-west-1.amazonaws.com'],
  [{ ...IRSA, AWS_REGION: 'cn-north-1' }, 'sts.cn-north-1.amazonaws.com.cn'],
  [{ AWS_REGION: 'eu-west-1' }, ''],
])('with %o, STS is at "%s"', (variables, host) => expect(optionOf('STS_HOST', 'auto', variables)).toBe(host));

test('a pgBackRest that lacks the option for STS does not get it', () => {
  expect(optionOf('STS_HOST', 'auto', IRSA, 31)).toBe('');
});
