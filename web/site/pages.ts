/** Turns the Markdown of the repository into the source of a book for mdBook. */
import { posix } from 'path';
import type { Files } from '../../projenrc/files';
import { Failure } from '../../projenrc/shell';

/** The index of the manual, which also gives the site its navigation. */
const INDEX = 'docs/README.md';
const TOP_LEVEL = ['README.md', 'API.md', 'CHANGELOG.md', 'SECURITY.md'];
const REPOSITORY = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main';

/** A block or span of code, or else a relative link, with the text before its target in group 1. */
const CODE_OR_LINK = /^ *```[^]*?^ *```$|`[^`\n]*`|(\]\(|(?:href|src|srcset)=")([^()"\s:#]+)(?=[#)"])/gm;

export const isOnSite = (path: string): boolean => path.startsWith('docs/') || TOP_LEVEL.includes(path);

/** A web server shows index.html for a directory, as GitHub shows README.md. */
export const pathOnSite = (path: string): string => path.replace(/(?<=^|\/)README\.md$/, 'index.md');

/** The page, with links that leave the site pointed to the repository. `paths` are all files of the repository. */
export function withSiteLinks(page: string, text: string, paths: readonly string[]): string {
  return text.replace(CODE_OR_LINK, (whole: string, before?: string, link?: string) => {
    if (link === undefined) return whole;
    const target = posix.join(posix.dirname(page), link).replace(/\/$/, '');
    if (!paths.some((path) => path === target || path.startsWith(`${target}/`)))
      throw new Failure(`${page} links to ${link}, but the repository has no ${target}. Correct the link.`);
    return isOnSite(target) ? `${before}${pathOnSite(link)}` : `${before}${REPOSITORY}/${target}`;
  });
}

/** The first page and the index also lead to the playground, which is not in the repository. */
export function withPlayground(page: string, text: string): string {
  const link = posix.relative(posix.dirname(page), 'playground/index.html');
  const sentence = `[The playground](${link}) proves a pasted manifest in your browser, and sends it nowhere.`;
  if (page === INDEX) return `${text}\n## Playground\n\n${sentence}\n`;
  return page === 'README.md' ? text.replace('\n\n```', (block) => `\n${sentence}${block}`) : text;
}

const titleOf = (text: string): string => /^# (.*?)(?: <a .*)?$/m.exec(text)![1];

/** The pages below `engines.md` are in `engines`, and those below `guarantees/README.md` in `guarantees`. */
function childrenOf(page: string, pages: Files): string[] {
  const directory = page.replace(/(?:\/README)?\.md$/, '');
  return Object.keys(pages).filter((path) => path !== page && posix.dirname(path) === directory);
}

/** SUMMARY.md: a part for each heading of the index, and a chapter for each link that begins a row there. */
export function summaryOf(pages: Files): string {
  const listed = ['README.md', INDEX];
  const lines = ['[Introduction](index.md)', `[Contents](${pathOnSite(INDEX)})`];
  const addChapter = (indentation: string, title: string, page: string): void => {
    listed.push(page);
    lines.push(`${indentation}- [${title}](${pathOnSite(page)})`);
  };
  const entries = [...pages[INDEX].matchAll(/^## (.*)|^\| \[([^\][]*)\]\(([^()#[]+)\)/gm)];
  const withRow = entries.flatMap(([, , , link]) => (link === undefined ? [] : posix.join('docs', link)));
  for (const [, heading, title, link] of entries) {
    if (heading !== undefined) {
      lines.push('', `# ${heading}`, '');
      continue;
    }
    const page = posix.join('docs', link);
    if (!(page in pages)) continue;
    addChapter('', title, page);
    const children = childrenOf(page, pages).filter((child) => !withRow.includes(child));
    for (const child of children) addChapter('  ', titleOf(pages[child]), child);
  }
  const missing = Object.keys(pages).filter((page) => !listed.includes(page));
  if (missing.length > 0)
    throw new Failure(`The site would lack ${missing.join(', ')}. Add a row for each to ${INDEX}.`);
  return `${lines.join('\n')}\n`;
}
