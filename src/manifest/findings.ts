/** The diagnostics of this folder, one function for each. */
import type { Diagnostic, Location } from './diagnostic';
import type { Mistake, Type } from './registered';
import type { YamlProblem } from './yaml/problem';
import { maskText } from './secrets/free-text';

/** The rule of the API server's refusals and warnings. */
export const ADMITTED = 'rollout/admitted';

/** The rule of objects that only older versions of Kubernetes serve. */
export const REMOVED_API = 'manifest/removed-api';

/** The rule of units and files that are left out of the proof. */
export const NOT_RENDERED = 'manifest/not-rendered';

/** The rule of notes about parts that are left out, and in which no file shows a workload. */
export const LEFT_OUT = 'manifest/left-out';

/** Whether a plan lacks a part of its input. Not for duplicates: kubectl applies both objects, one after the other. */
export const isUnreadable = ({ rule, severity }: Diagnostic): boolean =>
  severity === 'error' && rule !== 'manifest/duplicate-object';

function error(name: string, where: Location, message: string, reason: string, advice: string): Diagnostic {
  return { rule: `manifest/${name}`, severity: 'error', message, reason, advice, where };
}

export function unreadableDocument(problem: YamlProblem, where: Location): Diagnostic {
  const isLimit = problem.name === 'limit';
  const reason = isLimit
    ? 'input is bounded, so that no file can exhaust the machine that checks it'
    : 'Kubernetes refuses the document too';
  return error(problem.name, where, problem.message, reason, problem.advice ?? 'correct the YAML here');
}

export function badEncoding(message: string, advice: string, where: Location): Diagnostic {
  return error('encoding', where, message, 'Kubernetes reads UTF-8', advice);
}

export function tooMuch(message: string, where: Location): Diagnostic {
  return error(
    'limit',
    where,
    message,
    'input is bounded, so that no file can exhaust the machine that checks it',
    'split the input, or leave out what holds no manifests',
  );
}

export function badSeparator(found: string, where: Location): Diagnostic {
  // Only its first word or key: a whole document can follow.
  const [word] = /^[^\s:]*:?/.exec(found)!;
  const shown = word.length <= 40 ? word : `${word.slice(0, 37)}...`;
  return error(
    'separator',
    where,
    `invalid Yaml document separator: ${shown}`,
    'kubectl takes every line that starts with --- for the end of a document',
    'put what follows --- on a line of its own',
  );
}

export function textAfterEnd(where: Location): Diagnostic {
  return error(
    'unread',
    where,
    'what follows is not read: the document has already ended',
    'Kubernetes reads one document and goes on after the next ---',
    'correct the indentation, or put --- before it',
  );
}

export function appliedInPart(where: Location): Diagnostic {
  return error(
    'unread',
    where,
    'kubectl applies nothing from here on: the file is UTF-16',
    'it does not find the ends of documents in such a file, and ignores all but the first silently',
    'save it as UTF-8, in PowerShell with | Out-File -Encoding utf8 FILE instead of > FILE',
  );
}

export function duplicateKey(message: string, where: Location): Diagnostic {
  return error(
    'duplicate-key',
    where,
    message,
    'strict validation refuses it; otherwise the last one wins',
    'keep one of them',
  );
}

export function template(where: Location): Diagnostic {
  return error(
    'template',
    where,
    'this is a template, not a manifest',
    'the values that replace {{ }} decide what is deployed',
    'render the chart first, for example: helm template RELEASE CHART > manifests.yaml',
  );
}

export function notAnObject(found: string, where: Location): Diagnostic {
  return error(
    'not-an-object',
    where,
    `not a Kubernetes object: ${found}`,
    'every object has an apiVersion and a kind',
    'write apiVersion and kind, or leave the file out',
  );
}

export function removedApi(
  apiVersion: string,
  kind: string,
  since: string,
  instead: string,
  where: Location,
  more: string,
): Diagnostic {
  return error(
    'removed-api',
    where,
    `${apiVersion} ${kind} is gone since Kubernetes ${since}`,
    'newer API servers refuse it; here it is read as its successor',
    `write apiVersion: ${instead}${more}`,
  );
}

export function duplicateObject(name: string, first: Location, where: Location): Diagnostic {
  return error(
    'duplicate-object',
    where,
    `${name} was already defined at ${first.file}:${first.line}`,
    'whichever is applied last wins',
    'keep one of them, or give them two names',
  );
}

export function generatedName(kind: string, where: Location): Diagnostic {
  return error(
    'generated-name',
    where,
    `${kind} has a generateName, so its name is not known before it is created`,
    'kubectl apply refuses it',
    'write metadata.name',
  );
}

export function unknownKind({ apiVersion, kind }: Type, { meant, known = [] }: Mistake, where: Location): Diagnostic {
  const corrections =
    meant === undefined
      ? [`one of its kinds: ${known.join(', ')}`]
      : [
          ...(meant.apiVersion === apiVersion ? [] : [`apiVersion: ${meant.apiVersion}`]),
          ...(meant.kind === kind ? [] : [`kind: ${meant.kind}`]),
        ];
  const message = `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)}`;
  return error(
    'unknown-kind',
    where,
    message,
    'Kubernetes refuses the object, so nothing of it is checked here',
    `write ${corrections.join(' and ')}`,
  );
}

/** @param message the API server's own words */
export function refused(message: string, where: Location): Diagnostic {
  return { rule: ADMITTED, severity: 'error', message, advice: 'change the field as the API server says', where };
}

/** @param cause one of the API server's reasons to find the object invalid */
export function invalid(kind: string, name: string, cause: string, where: Location): Diagnostic {
  return refused(`${kind} ${JSON.stringify(name)} is invalid: ${cause}`, where);
}

/** @param message the API server's warning about an object that it accepts */
export function warned(message: string, where: Location): Diagnostic {
  return {
    rule: ADMITTED,
    severity: 'warning',
    message,
    reason: 'the API server accepts the object, and kubectl prints this warning',
    where,
  };
}

/** @param value text with a `${NAME}`, in a field that the API server validates */
export function unvalidated(title: string, value: string, where: Location): Diagnostic {
  return {
    rule: ADMITTED,
    severity: 'question',
    message: `it is not known whether the API server accepts ${title}: ${JSON.stringify(maskText(value))} has a variable`,
    reason: 'as it is written the value is invalid, and these files do not show what a tool fills in',
    advice: 'to check it, fill in the variables first: envsubst < FILE | npx --no cdk8s-stateful prove -',
    where,
  };
}

/** The rule of manifests that are older than the cdk8s app that synthesizes them. */
export const STALE_OUTPUT = 'manifest/stale-output';
