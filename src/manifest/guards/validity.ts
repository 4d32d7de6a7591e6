/**
 * Whether the API server accepts a policy or a binding of the guards, by the fields that their users may edit
 * (admissionregistration/validation/validation.go: validateValidation, validateValidatingAdmissionPolicyBindingSpec).
 */
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../json';
import { objectName } from '../metadata';
import { linear } from '../linear';

const NAME = /^(?=.{1,253}$)[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;
const REASONS: readonly Json[] = ['Unauthorized', 'Forbidden', 'Invalid', 'RequestEntityTooLarge'];
const ACTIONS: readonly Json[] = ['Deny', 'Warn', 'Audit'];
const BINDING_FIELDS = ['policyName', 'paramRef', 'matchResources', 'validationActions'];

const STRING = linear(/'(?:[^'\\\n]|\\['"\\nt])*'|"(?:[^"\\\n]|\\['"\\nt])*"/g);
/** Stands for a string literal in the skeleton of an expression. */
const LITERAL = '#';

const skeletonOf = (expression: string): string => expression.replace(STRING, LITERAL).trim();
const validationsOf = (spec: Json | undefined): JsonObject[] => {
  const { validations } = objectOrEmpty(spec);
  return Array.isArray(validations) ? validations.map(objectOrEmpty) : [];
};

/** True only for text that no CEL parser takes: an open quote, or two operands in a row. */
function isNoExpression(expression: string): boolean {
  if (/\\|\/\/|'''|"""/.test(skeletonOf(expression))) return false;
  const skeleton = skeletonOf(expression)
    .replace(/\bin\b/g, '+')
    .replace(/\b[rRbB]#/g, LITERAL);
  return skeleton === '' || /['"]|[\w#)\]]\s+[\w#]|#[\w#]|\w#|^\w+$|\+$/.test(skeleton);
}

/** Why the API server rejects a policy of the guards. */
export function rejectionOfPolicy(policy: JsonObject): string | undefined {
  if (!NAME.test(objectName(policy))) return 'its name is not valid';
  const { matchPolicy = 'Equivalent' } = objectOrEmpty(objectOrEmpty(policy.spec).matchConstraints);
  if (matchPolicy !== 'Equivalent' && matchPolicy !== 'Exact') return 'its matchPolicy is not valid';
  for (const { message = '', messageExpression = '', reason = 'Invalid' } of validationsOf(policy.spec)) {
    if (!REASONS.includes(reason)) return `the reason of a validation is none of ${REASONS.join(', ')}`;
    if (typeof message !== 'string' || linear(/\S\s*[\n\r]\s*\S|^\s+$/).test(message))
      return 'a message is not one line of text';
    if (typeof messageExpression !== 'string' || (messageExpression !== '' && isNoExpression(messageExpression)))
      return 'a messageExpression is no expression of CEL. Plain words need quotes within the value, or the field message';
  }
  return undefined;
}

export function rejectionOfBinding(binding: JsonObject): string | undefined {
  if (!NAME.test(objectName(binding))) return 'its name is not valid';
  const spec = objectOrEmpty(binding.spec);
  const unknown = Object.keys(spec).find((field) => !BINDING_FIELDS.includes(field));
  if (unknown !== undefined) return `it has the unknown field spec.${unknown}`;
  const actions = Array.isArray(spec.validationActions) ? spec.validationActions : [];
  if (
    actions.length === 0 ||
    actions.some((action, index) => !ACTIONS.includes(action) || actions.indexOf(action) < index)
  )
    return 'its validationActions are no set of Deny, Warn and Audit';
  if (actions.includes('Deny') && actions.includes('Warn')) return 'its validationActions have both Deny and Warn';
  const { matchPolicy = 'Equivalent' } = objectOrEmpty(spec.matchResources);
  if (matchPolicy !== 'Equivalent' && matchPolicy !== 'Exact') return 'its matchPolicy is not valid';
  if (!isObject(spec.paramRef)) return undefined;
  const { name, selector, parameterNotFoundAction } = spec.paramRef;
  if (Boolean(name) === isObject(selector)) return 'its paramRef needs either a name or a selector';
  if (parameterNotFoundAction !== 'Allow' && parameterNotFoundAction !== 'Deny')
    return 'its parameterNotFoundAction is neither Allow nor Deny';
  return undefined;
}

/**
 * Whether each messageExpression is known to compile: it is the original with other words, or it joins literals with
 * fields of the objects, and with variables that the original joins.
 */
export function hasKnownMessages(spec: Json | undefined, original: JsonObject): boolean {
  const termsOf = (skeleton: string): string[] => skeleton.split('+').map((term) => term.trim());
  const skeletonsOf = (each: Json | undefined): string[] =>
    validationsOf(each).map(({ messageExpression = '' }) => skeletonOf(String(messageExpression)).replace(/\s+/g, ' '));
  const originals = skeletonsOf(original);
  const variables = originals.flatMap(termsOf).filter((term) => /^variables\.\w+$/.test(term));
  const isKnown = (term: string): boolean =>
    term === LITERAL || variables.includes(term) || /^(?:object|oldObject|params)(?:\.[a-zA-Z]\w*)+$/.test(term);
  return skeletonsOf(spec).every(
    (skeleton) =>
      skeleton === '' ||
      originals.includes(skeleton) ||
      (skeleton.includes(LITERAL) && termsOf(skeleton).every(isKnown)),
  );
}
