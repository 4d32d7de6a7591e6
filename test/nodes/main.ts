/** `npm run nodes -- up|down|load ENGINE IMAGE...` keeps a cluster running between suites, and for kubectl. */
import { shortName } from '../../src/constructs/toolkit/images/default-image';
import { Image } from './image';
import { Machine } from './machine';

const [command, engine, ...images] = process.argv.slice(2);
if (command === 'up') {
  console.log(`export PATH=${Machine.start().programs}:$PATH`);
} else if (command === 'down') {
  Machine.stop();
} else if (command === 'load' && images.length > 0) {
  // oxlint-disable-next-line typescript/no-require-imports
  const imageOf: (name: string) => Image = require(`../engines/${engine}/images`)[`${engine}Image`];
  const machine = Machine.start();
  for (const name of images) machine.load(name, imageOf(shortName(name)));
} else {
  console.error('Write up, down, or load with an engine and its images, such as: load valkey valkey/valkey:9.1');
  process.exitCode = 2;
}
