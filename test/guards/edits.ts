/** Edits of the policy `order-guard` and its binding. policies.suite.ts asks real API servers about each of them. */
import { sharedPolicies } from './program';

export interface PolicyEdit {
  readonly kind: 'policy' | 'binding';
  readonly title: string;
  readonly apply: (object: any) => void;
}

const ofValidation = (title: string, fields: object): PolicyEdit => ({
  kind: 'policy',
  title,
  apply: ({ spec }) => Object.assign(spec.validations[0], fields),
});
const ofMessage = (messageExpression: string): PolicyEdit =>
  ofValidation(`the messageExpression ${messageExpression}`, { messageExpression });
const ofBinding = (title: string, fields: object): PolicyEdit => ({
  kind: 'binding',
  title,
  apply: ({ spec }) => Object.assign(spec, fields),
});

export const REJECTED_EDITS: readonly PolicyEdit[] = [
  ofMessage('the pod has to wait'),
  ofMessage('wait'),
  ofMessage("'the pod can't stop yet'"),
  ofMessage("'wait for ' params.metadata.name"),
  ofMessage("'wait for ' +"),
  ofValidation('a message of two lines', { message: 'wait\nfor it' }),
  ofValidation('the reason Conflict', { reason: 'Conflict' }),
  ofBinding('Deny and Warn', { validationActions: ['Deny', 'Warn'] }),
  ofBinding('Deny twice', { validationActions: ['Deny', 'Deny'] }),
  ofBinding('an unknown action', { validationActions: ['Deny', 'Log'] }),
  ofBinding('an unknown field', { description: 'order' }),
  { kind: 'binding', title: 'a name and a selector', apply: ({ spec }) => (spec.paramRef.name = 'db') },
  {
    kind: 'binding',
    title: 'no parameterNotFoundAction',
    apply: ({ spec }) => delete spec.paramRef.parameterNotFoundAction,
  },
  { kind: 'binding', title: 'a name in upper case', apply: ({ metadata }) => (metadata.name = 'Order_Guard') },
];

/** The API server accepts these. */
export const MESSAGE_EDITS: readonly PolicyEdit[] = [
  ofMessage("'the pod has to wait'"),
  ofMessage(`"it can't stop yet: " + oldObject.metadata.name + variables.waits`),
  ofValidation('a plain message', { message: 'the pod has to wait', messageExpression: undefined }),
  ofBinding('Deny and Audit', { validationActions: ['Deny', 'Audit'] }),
];

/** The policies of a cluster, with the edited object first. */
export function edited({ kind, apply }: PolicyEdit): any[] {
  const [policy, binding, ...others] = sharedPolicies();
  const objects = kind === 'policy' ? [policy, binding] : [binding, policy];
  apply(objects[0]);
  return [...objects, ...others];
}
