import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { isOnSite, pathOnSite, summaryOf, withPlayground, withSiteLinks } from './pages';
import { type Files, read, repositoryFiles, ROOT } from '../../projenrc/files';
import { provide } from '../../projenrc/install';
import { run } from '../../projenrc/shell';
import { installTools } from '../../projenrc/tools';
import { buildPlayground } from '../build-playground';

export function manualPages(): Files {
  const pages = repositoryFiles().filter((path) => isOnSite(path) && path.endsWith('.md'));
  return Object.fromEntries(pages.sort().map((page) => [page, read(page)]));
}

function writeBook(book: string, pages: Files): void {
  const paths = repositoryFiles();
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(book, 'src', path)), { recursive: true });
    writeFileSync(join(book, 'src', path), text);
  };
  for (const [page, text] of Object.entries(pages)) {
    // site.js draws these blocks. The highlighter would complain of a language that it lacks.
    const marked = text.replaceAll('```mermaid', '```text,mermaid');
    write(pathOnSite(page), withPlayground(page, withSiteLinks(page, marked, paths)));
  }
  write('SUMMARY.md', summaryOf(pages));
  const assets = paths.filter((path) => isOnSite(path) && !path.endsWith('.md'));
  for (const path of assets) cpSync(join(ROOT, path), join(book, 'src', path));
  cpSync(join(installTools('pictures'), 'mermaid/dist/mermaid.min.js'), join(book, 'src/mermaid.min.js'));
  for (const name of ['book.toml', 'site.css', 'site.js']) cpSync(join(__dirname, name), join(book, name));
}

/** Writes the site into a directory for any static web server. Throws if a link or its anchor leads nowhere. */
export function buildSite(directory: string, pages: Files): void {
  const env = { PATH: provide(['lychee', 'mdbook'], false) };
  const book = mkdtempSync(join(tmpdir(), 'book-'));
  try {
    writeBook(book, pages);
    run('mdbook', ['build', book, '--dest-dir', directory], env);
  } finally {
    rmSync(book, { recursive: true });
  }
  buildPlayground(join(directory, 'playground'));
  const linkOptions = ['--offline', '--include-fragments', '--no-progress', '--root-dir', directory];
  run('lychee', [...linkOptions, join(directory, '**/*.html')], env);
}
