/** Goal: a value from a manifest stays text in each script of `adopt`. */
import { execFileSync } from 'child_process';
import { inlineScript, scriptFile } from '../../src/adopt/steps/script';

const VALUES = ["it's", 'two words', '$(echo run)', '`echo run`', '*', 'first\n# second', '"\\', ''];

describe.each([scriptFile, inlineScript])('%p', (render) => {
  test.each(VALUES)('passes %j as one argument', (owner) => {
    const script = render('engines/mysql/galera-move.sh', { owner });
    const output = execFileSync('sh', ['-c', `chown() { printf '[%s]' "$@"; }\n${script}`], { encoding: 'utf8' });
    expect(output).toBe(`[-hR][${owner}][/volume]`);
  });
});
