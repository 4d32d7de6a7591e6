import { copyFileSync, mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { buildSync } from 'esbuild';
import { BUNDLED, notices } from './bundle';
import { examples } from './examples';

const SOURCES = join(__dirname, 'playground');

/** Writes the playground into a folder for any web server. */
export function buildPlayground(folder: string): void {
  mkdirSync(folder, { recursive: true });
  buildSync({
    ...BUNDLED,
    banner: notices('preact', 'fastest-levenshtein', 'js-yaml', 're2js'),
    entryPoints: {
      index: join(SOURCES, 'index.tsx'),
      worker: join(SOURCES, 'worker.ts'),
      style: join(SOURCES, 'style.css'),
    },
    outdir: folder,
  });
  copyFileSync(join(SOURCES, 'index.html'), join(folder, 'index.html'));
  writeFileSync(join(folder, 'examples.json'), JSON.stringify(examples()));
}
