/** Goal: Flux's variable substitution fills in the variables of users, and changes nothing that the library wrote. */
import { execFileSync } from 'node:child_process';
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { substituted } from './flux';
import { Credentials, Defaults, Engine, StatefulDatabase } from '../../src';
import { hideFromFlux } from '../../src/constructs/engines/shared/script';
import { SCRIPT_CODE } from '../../src/constructs/engines/shared/script-code';
import { ENGINES } from '../engines';
import { backupClaim } from '../engines/shared/synthesized';
import { variantsOf } from '../engines/shared/variants';

test.each(ENGINES)('all manifests of $title stay as they are', (descriptor) => {
  const objects = variantsOf(descriptor).flatMap((variant) => variant.objects);
  expect(substituted(objects, { DOMAIN: 'example.com' })).toEqual(objects);
});

test("the user's variables are filled in, also in the objects that have scripts", () => {
  const synthesize = (stage: string, minor: string) => {
    const chart = new Chart(Testing.app(), 'chart', { namespace: `shop-${stage}`, labels: { stage } });
    const orders = new StatefulDatabase(chart, 'orders', {
      engine: Engine.postgresql({ version: `17.${minor}-trixie` }),
      defaults: Defaults.V1_3,
      replicas: 3,
      storage: Size.gibibytes(1),
      credentialsSecretName: `passwords-${stage}`,
      tlsSecretName: `${stage}-tls`,
      backup: { schedule: Cron.daily(), claim: backupClaim() },
    });
    orders.addDatabase('shop', { credentials: Credentials.fromSecretName(`shop-${stage}`) });
    orders.addPooler();
    return Testing.synth(chart);
  };
  const withoutChecksums = (objects: any[]) =>
    JSON.parse(
      JSON.stringify(objects, (key, value) => (/^cdk8s-stateful\/(start|accounts)$/.test(key) ? undefined : value)),
    );
  const filled = substituted(synthesize('${STAGE}', '${MINOR}'), { STAGE: 'staging', MINOR: '10' });
  expect(withoutChecksums(filled)).toEqual(withoutChecksums(synthesize('staging', '10')));
});

describe('a shell joins the lines that hideFromFlux has split', () => {
  const parsed = (code: string) =>
    execFileSync('bash', ['-c', `parsed() {\n${code}\n}; declare -f parsed`], { encoding: 'utf8' });

  test.each(Object.entries(SCRIPT_CODE).filter(([path]) => path.endsWith('.sh')))('in %s', (_path, code) => {
    expect(parsed(hideFromFlux(code))).toBe(parsed(code));
  });

  test('but not within single quotes', () => {
    expect(parsed(hideFromFlux("echo '${a}'"))).not.toBe(parsed("echo '${a}'"));
  });

  test.each(['bash', 'dash', 'busybox sh'])('with %s, in each context', (shell) => {
    const code = [
      'pod=db-2',
      'echo ${pod%-*} "${pod##*-}" $((${pod#db-} + 1)) "$(echo "${#pod}")" "${unset:-${pod}}" $(($$ > 0))',
      'case ${pod} in "${pod%2}"*) echo matches ;; esac',
      'cat <<END',
      '${pod:+set} $(echo "${pod}")',
      'END',
    ].join('\n');
    const [program, ...args] = shell.split(' ');
    expect(execFileSync(program, [...args, '-c', hideFromFlux(code)], { encoding: 'utf8' })).toBe(
      'db 2 3 4 db-2 1\nmatches\nset db-2\n',
    );
  });
});
