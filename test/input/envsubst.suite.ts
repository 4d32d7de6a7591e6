/** `flux envsubst` calls the same library as kustomize-controller. */
import { spawnSync } from 'child_process';
import { envsubst } from '../../src/input/gitops/envsubst';

const VARIABLES = { HOST: 'Db.shop.Example', FOLDER: 'a/b/a.tar.gz', EMPTY: '', TWO: '2', DOLLAR: '$&${TWO}' };
const OPERATORS = ': :- := :? :+ = - + , ,, ^ ^^ ,^ # ## % %% / // /# /% . ['.split(' ');
const OPERANDS = [
  '',
  'a',
  '2',
  '1:3',
  '2::40',
  ' -1',
  '*',
  '*.',
  '.*',
  '*/',
  '?',
  '[a-c]',
  '[^a]*',
  'a/x',
  './',
  '\\//-',
  'gz/$$',
  '$$',
  '${TWO}',
  'x${TWO}',
  '${UNSET:=${TWO}}',
  'a/${TWO}',
];

/** Undefined if it fails. */
function byFlux(input: string): string | undefined {
  const env = { PATH: process.env.PATH, ...VARIABLES };
  const { status, stdout, error } = spawnSync('flux', ['envsubst', '--strict'], { input, env, encoding: 'utf8' });
  if (error) throw error;
  return status === 0 ? stdout.replace(/\n$/, '') : undefined;
}

function byUs(template: string): string | undefined {
  const { text, unset, unparsable } = envsubst(template, VARIABLES);
  return unset.length === 0 && unparsable === undefined ? text : undefined;
}

const expressionsWith = (name: string): string[] =>
  OPERATORS.flatMap((operator) => OPERANDS.map((operand) => `<\${${name}${operator}${operand}}>`));

test.each(Object.keys(VARIABLES))('each expression with %s has the value that Flux gives it', (name) => {
  const accepted = expressionsWith(name).filter((expression) => byUs(expression) !== undefined);
  const real = byFlux(accepted.join('\n'))!.split('\n');
  expect(accepted.map((text) => `${text} ${byUs(text)}`)).toEqual(
    accepted.map((text, index) => `${text} ${real[index]}`),
  );
});

test('Flux refuses each expression that is refused here', () => {
  const refused = expressionsWith('HOST').filter((expression) => byUs(expression) === undefined);
  expect(refused.filter((expression) => byFlux(expression) !== undefined)).toEqual([]);
}, 300_000);

test.each([
  '${#HOST}',
  '$HOST',
  '$${HOST}',
  '$$${HOST}',
  '$$$$',
  '\\${TWO}',
  '${}',
  '${HOST',
  '${ HOST}',
  '${1}',
  '${UNSET}',
  '${UNSET:=}',
  '${TWO:=${UNSET}}',
])('%s', (template) => expect(byUs(template)).toBe(byFlux(template)));
