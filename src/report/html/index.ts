import { pack } from './pack';
import { PAGE } from './page-code';
import type { View } from './view';
import { safeJson } from '../format/safe';

/**
 * The page as one file. It loads nothing, and its security policy allows only its own script and style. Users' text
 * stands only in the JSON, and becomes text nodes.
 */
export function html(view: View): string {
  const data = safeJson(JSON.stringify(pack(view))).replaceAll('<', '\\u003c');
  const { script, style, scriptHash, styleHash } = PAGE;
  const policy = `default-src 'none'; script-src '${scriptHash}'; style-src '${styleHash}'; img-src data:; base-uri 'none'; form-action 'none'`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>cdk8s-stateful: ${view.title}</title>
<style>${style}</style>
<main></main>
<noscript>This page needs JavaScript. --output markdown says the same without it.</noscript>
<script type="application/json">${data}</script>
<script>${script}</script>
</html>
`;
}
