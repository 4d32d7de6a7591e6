/** Tests on the text of a file, before it is parsed: a repository has many files that are not manifests. */
import { linear } from '../../manifest/linear';

/** The kind that is proved. A unit that does not mention it is not read. */
export const SET = 'StatefulSet';

/**
 * Whether a manifest may have a StatefulSet, perhaps with a misspelt kind, or refer to one. Descriptions in resource
 * definitions match too.
 */
export const mayHoldSet = (text: string): boolean => linear(/\bkind["']?\s*:.*\bstat\w*sets?\b/i).test(text);

/**
 * Whether a file looks like a Kubernetes object: it has a `kind` or an `apiVersion`. With only one of them it is a
 * manifest with a mistake, which is reported. Values, workflows and settings have neither. Other programs, such as
 * Grafana, write a number as apiVersion.
 */
export function holdsObject(text: string): boolean {
  if (/^\s*\{(?!\{)/.test(text)) return isWrittenObject(text);
  // Documents in flow style, as `kubectl -o kyaml` writes them, begin after a separator or a comment.
  if (/^[ \t]*\{(?!\{)/.test(/^(?![ \t]*(?:#|---[ \t\r]*$|$|\r)).*/m.exec(text)?.[0] ?? '') && namesKind(text))
    return true;
  const indentation = /^[ \t]*(?=[^\s#%-])/m.exec(text)?.[0] ?? '';
  const apiVersion = 'apiVersion["\']?[ \\t]*:(?![ \\t]*\\d+[ \\t\\r]*(?:#.*)?$)';
  return new RegExp(`^(?:${indentation})?(?:- )?["']?(?:kind["']?[ \\t]*:|${apiVersion})`, 'm').test(text);
}

/** Text that is not valid JSON may still be YAML in flow style, so it counts as an object. */
function isWrittenObject(text: string): boolean {
  try {
    const value = JSON.parse(text) as object;
    return 'apiVersion' in value || 'kind' in value;
  } catch {
    return true;
  }
}

/** Whether a file has directives of ytt, such as `#@ load(...)`, `#@overlay/match` or `replicas: #@ values.count`. */
export const isYttTemplate = (text: string): boolean => /^[ \t]*#@(?: \S|[a-z]+\/[a-z])|[:-][ \t]+#@ \S/m.test(text);

/** Whether a file is a list, such as a JSON patch or a playbook: it can mention kinds, and is not a manifest. */
export const isList = (text: string): boolean => /^- /.test(/^(?![ \t]*(?:#|---|\r?$)).*/m.exec(text)?.[0] ?? '');

/** Other files have an apiVersion alone, such as the index of a chart repository. */
export const namesKind = (text: string): boolean => /(?:^[ \t]{0,2}|[{,][ \t]*|["'])kind["']?[ \t]*:/m.test(text);
