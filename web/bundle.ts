import { createHash } from 'crypto';
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { buildSync } from 'esbuild';

/** The licences of packages in a bundle, which require their text in every copy. */
export const notices = (...names: string[]): { readonly js: string } => ({
  js: names
    .map((name) => {
      const folder = join(__dirname, '..', 'node_modules', name);
      const file = readdirSync(folder).find((each) => each.startsWith('LICENSE'))!;
      const licence = readFileSync(join(folder, file), 'utf8');
      return `/*! ${name}\n${licence.trim()}\n*/`;
    })
    .join('\n'),
});

/** Options for all bundles that run in a browser. */
export const BUNDLED = {
  bundle: true,
  minify: true,
  target: 'es2022',
  format: 'iife',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  legalComments: 'none',
} as const;

/** Script and style of the HTML report, with their hashes for its content security policy. */
export function bundlePage(): string {
  const { outputFiles } = buildSync({
    entryPoints: { page: join(__dirname, 'page', 'index.tsx'), style: join(__dirname, 'page', 'style.css') },
    ...BUNDLED,
    banner: notices('preact'),
    write: false,
    outdir: 'out',
  });
  const contentOf = (extension: string): string =>
    outputFiles.find(({ path }) => path.endsWith(extension))!.text.trim();
  const [script, style] = ['.js', '.css'].map(contentOf);
  const digest = (text: string): string => `sha256-${createHash('sha256').update(text).digest('base64')}`;
  const page = { script, style, scriptHash: digest(script), styleHash: digest(style) };
  const quoted = (text: string): string =>
    `'${JSON.stringify(text)
      .slice(1, -1)
      .replace(/\\(.)|'/g, (found, escaped) => (escaped === '"' ? '"' : found === "'" ? "\\'" : found))}'`;
  return [
    '// Made from web/page by `npm run generate -- page`: change it there.',
    'export const PAGE = {',
    ...Object.entries(page).map(([name, text]) => `  ${name}: ${quoted(text)},`),
    '};',
    '',
  ].join('\n');
}
