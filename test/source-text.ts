import { read, repositoryFiles } from '../projenrc/files';

/** In TypeScript, JavaScript, sh, awk, Python, SQL or TLA+. */
const COMMENT_LINE = /^[ \t]*(\/\/|\/\*|\*( |\/|$)|#( |$)|-- |\\\*).*/gm;

/** The text of each file of src by its path, without the lines that are comments. */
export function sourceTexts(): Map<string, string> {
  const paths = repositoryFiles().filter((path) => path.startsWith('src/') && !path.endsWith('.md'));
  return new Map(paths.map((path) => [path, read(path).replace(COMMENT_LINE, '')]));
}
