/** `npm start` checks all examples, and `npm start -- NAME` shows one with its commands and their output. */
import { runDemo } from './demos';
import { tour } from './tour';
import { processStreams, terminalOn } from '../src/cli/output/terminal';

const terminal = terminalOn(processStreams());
const name = process.argv.slice(2).join(' ');
if (name === '') {
  const unexpected = tour((line) => terminal.out(`${line}\n`), terminal.palette);
  process.exitCode = unexpected.length === 0 ? 0 : 1;
} else {
  process.exitCode = runDemo(name, terminal);
}
