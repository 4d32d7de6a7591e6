import { readFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { runScript } from './script';

/**
 * Goal: a replay shows what a real cluster does.
 * Method: scenario files with commands and all their consequences. `npm run -s generate -- answers` rewrites them: review the diff.
 */
const FOLDER = join(__dirname, 'testdata');

describe('the replay of', () => {
  test.each(readdirSync(FOLDER).filter((file) => file.endsWith('.txt')))('%s equals the file', (file) => {
    const path = join(FOLDER, file);
    const text = readFileSync(path, 'utf8');
    const output = runScript(text);
    if (process.env.REWRITE) writeFileSync(path, output);
    expect(output).toBe(process.env.REWRITE ? output : text);
  });
});
