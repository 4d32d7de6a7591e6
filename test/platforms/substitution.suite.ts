/** Goal: Flux's variable substitution fills in the variables of users, and changes nothing that the library wrote. */
import { execFileSync } from 'node:child_process';
import { Chart, Size, Testing } from 'cdk8s';
import { substituted } from './flux';
import { Backups, Credentials, Engine, StatefulDatabase } from '../../src';
import { hideFromFlux } from '../../src/constructs/scripts/script';
import { SCRIPT_CODE } from '../../src/constructs/scripts/script-code';
import { SUBSTITUTE_ANNOTATION } from '../../src/manifest/annotations';
import { ENGINES } from '../engines';
import { joinLines } from '../engines/shared/scripts';
import { backupClaim } from '../engines/shared/synthesized';
import { variantsOf } from '../engines/shared/variants';

test.each(ENGINES)('all manifests of $title stay as they are', (descriptor) => {
  for (const { objects } of variantsOf(descriptor)) {
    expect(substituted(objects, { DOMAIN: 'example.com' })).toEqual(objects);
  }
});

/** Leaves out checksums, also those for placeholders among the properties, and what differs between split and whole lines. */
function withoutTraces(key: string, value: any): unknown {
  if (/^cdk8s-stateful\/(start|accounts|properties)$/.test(key)) return undefined;
  if (key === 'annotations' && SUBSTITUTE_ANNOTATION in value) return undefined;
  return typeof value === 'string' ? joinLines(value) : value;
}

test("the user's variables are filled in beside scripts", () => {
  const synthesize = (stage: string, minor: string) => {
    const chart = new Chart(Testing.app(), 'chart', { namespace: `shop-${stage}`, labels: { stage } });
    const orders = new StatefulDatabase(chart, 'orders', {
      engine: Engine.postgresql({ version: `17.${minor}-trixie` }),
      replicas: 3,
      storage: Size.gibibytes(1),
      credentials: Credentials.fromSecretName(`passwords-${stage}`),
      tlsSecretName: `${stage}-tls`,
      backups: Backups.toClaim(backupClaim()),
    });
    orders.addDatabase('shop', { credentials: Credentials.fromSecretName(`shop-${stage}`) });
    orders.addPooler();
    return Testing.synth(chart);
  };
  const comparable = (objects: any[]) => JSON.parse(JSON.stringify(objects, withoutTraces));
  const filled = substituted(synthesize('${STAGE}', '${MINOR}'), { STAGE: 'staging', MINOR: '10' });
  expect(comparable(filled)).toEqual(comparable(synthesize('staging', '10')));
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
