import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Subject } from './subjects';
import { copyStep, nodeImage, NPM_INSTALL } from '../application/images';
import { installedBy } from '../engines/shared/servers';
import { Image } from '../nodes/image';

const APPLICATION = join(__dirname, '../../examples/shop/app');
const FIRST_MIGRATION = 1767225600000;

const copy = (name: string): string => copyStep(join(APPLICATION, name));

function packages(): string {
  const { dependencies } = JSON.parse(readFileSync(join(__dirname, 'package.json'), 'utf8'));
  const drivers = Object.entries(dependencies).map((entry) => entry.join('@'));
  return installedBy('shop', `${copy('package.json')}\n${NPM_INSTALL} ${drivers.join(' ')}`);
}

/** A step that writes the migration of a release, which adds a column. */
function migrationStep(release: number): string {
  const time = FIRST_MIGRATION + release;
  const up = `runner.query('ALTER TABLE orders ADD COLUMN release_${release} int')`;
  return `echo "module.exports = class Release${time} { up(runner) { return ${up}; } };" > ${time}-release.js`;
}

/** The Dockerfile of examples/shop, with the migrations of all releases up to this one. */
export function shopImage({ port }: Subject, release: number): Image {
  const build = [
    'cd /app',
    ...['data-source.js', 'orders.js', 'server.js'].map(copy),
    port,
    'mkdir migrations; cd migrations',
    copy(`migrations/${FIRST_MIGRATION}-orders.js`),
    ...Array.from({ length: release }, (_, index) => migrationStep(index + 1)),
  ];
  return { ...nodeImage(packages()), build: build.join('\n'), command: ['node', 'server.js'] };
}
