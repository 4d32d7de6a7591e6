/** Pods that the controller cannot create, because the API server refuses them. */
import { readOnlyStep, manualRemedy, NOT_KNOWN, templateChange, withRetry } from './advice';
import type { Cause, Explained, PodContext } from './cause';
import { firstAnswer } from './cause';
import { overQuota } from './quota';
import { violationsOf } from '../../admission/pod-security';
import { kubectl } from '../../advice/kubectl';
import type { PodSpec } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import { labelsOf } from '../../manifest/metadata';
import { containersInStartOrder } from '../../manifest/workloads';
import { LONGEST } from '../../prove/rules/name-length';
import { NO_TEMPLATE } from '../live/pod';
import type { Evidence } from '../report';

/** Returns `gone` if an object of the input shows that the refusal is out of date. */
export type Refusal = (context: PodContext, error: string) => Explained | 'gone' | undefined;

/** @param evidence the failure, from an event or a condition */
export function refused(context: PodContext, evidence: Evidence): Cause | undefined {
  const error = evidence.message.replace(/^.*? failed error: /, '');
  // The old claim disappears soon, or `keptClaim` reports why it does not.
  if (/pvc \S+ is being deleted$/.test(error)) return undefined;
  const explained = firstAnswer(REFUSALS, context, error);
  if (explained === 'gone') return undefined;
  const isOfTemplate = evidence.reason === 'spec.template' || /is invalid: |is forbidden: /.test(error);
  const cause: Explained =
    explained ??
    (isOfTemplate
      ? ofTemplate(context, 'a pod template that the API server accepts')
      : { which: 'which is not created', why: NOT_KNOWN });
  const { template = NO_TEMPLATE, observedTemplate } = context.workload;
  if (observedTemplate !== undefined && cause.persistsIn?.(template) === false) return undefined;
  return { id: 'refused', stage: 'creation', evidence: [evidence], ...cause };
}

/** The event is about the template that the controller has seen. Any other one may be accepted. */
const ofTemplate = ({ workload }: PodContext, words: string): Explained => ({
  which: 'which the API server rejects',
  remedy: templateChange(workload, { words }),
  persistsIn: (template) => same(template, workload.observedTemplate ?? workload.template),
  prefersUndo: true,
});

const endingNamespace: Refusal = ({ workload }, error) => {
  if (!/because it is being terminated/.test(error)) return undefined;
  return {
    which: `which is not created: the namespace ${workload.namespace} is being deleted`,
    why: 'that cannot be undone, and deletes all its objects and PVCs; there is nothing to repair here',
    remedy: manualRemedy('save the data that you need now, then apply everything again when the namespace is gone'),
  };
};

const webhookDown: Refusal = (context, error) => {
  const webhook = /failed calling webhook "([^"]+)"/.exec(error)?.[1];
  if (webhook === undefined) return undefined;
  if (context.live.applied.some(({ kind }) => kind.endsWith('WebhookConfiguration'))) return 'gone';
  const [, service, namespace] = /https:\/\/([a-z\d-]+)\.([a-z\d-]+)\.svc/.exec(error) ?? [];
  const behind =
    service === undefined ? 'the server of the webhook' : `the pods behind the Service ${namespace}/${service}`;
  return {
    id: 'webhook',
    which: `which is not created: the webhook ${webhook} does not answer`,
    why: 'the template needs no change',
    ...(service !== undefined && {
      look: readOnlyStep(kubectl({ namespace }, ['get', 'deployments,pods,endpointslices'])),
    }),
    remedy: withRetry(context, manualRemedy(webhookAdvice(error, behind))),
  };
};

function webhookAdvice(error: string, server: string): string {
  if (/x509|tls:/.test(error)) return `a certificate of ${server} that the caBundle of the webhook trusts`;
  if (/service "[^"]*" not found/.test(error)) {
    return "install the webhook's server again, or delete the configuration that is left of it";
  }
  return `bring the webhook up: ${server}`;
}

const NAMED = [
  ['ServiceAccount', /serviceaccount "([^"]+)" not found/, 'serviceAccountName'],
  ['PriorityClass', /no PriorityClass with name (\S+) was found/, 'priorityClassName'],
  ['RuntimeClass', /RuntimeClass "([^"]+)" not found/, 'runtimeClassName'],
] as const;

const absentObject: Refusal = (context, error) => {
  const { live } = context;
  const { namespace } = context.workload;
  const [kind, pattern, field] = NAMED.find(([, each]) => each.test(error)) ?? [];
  if (kind === undefined) return undefined;
  const name = pattern!.exec(error)![1];
  if (live.find(kind, name, kind === 'ServiceAccount' ? namespace : undefined) !== undefined) return 'gone';
  const creation = {
    commands: [kubectl({ namespace }, ['create', 'serviceaccount', name])],
    cost: 'the account has no permissions until a RoleBinding gives it some',
  };
  return {
    which: `which is not created: the ${kind} ${name} does not exist`,
    remedy: withRetry(
      context,
      kind === 'ServiceAccount' ? { steps: [creation], changes: 'cause' } : manualRemedy(`the ${kind} ${name}`),
    ),
    persistsIn: (template) => (template[field!] || 'default') === name,
  };
};

const ENFORCE = 'pod-security.kubernetes.io/enforce';

/** The checks have changed little, so the checks of any recent version will do. */
const MINOR = 34;

const podSecurity: Refusal = (context, error) => {
  const [, reported, version] = /violates PodSecurity "(\w+):([^"]+)"/.exec(error) ?? [];
  if (reported === undefined) return undefined;
  const { live, workload } = context;
  const namespace = live.find('Namespace', workload.namespace);
  const level = namespace === undefined ? reported : (labelsOf(namespace)[ENFORCE] ?? reported);
  const violates = (spec: PodSpec): boolean =>
    violationsOf({ annotations: {}, spec }, level, version, MINOR).length > 0;
  if (level !== reported && !violates(workload.template ?? NO_TEMPLATE)) return 'gone';
  const words = `a pod template that the API server accepts: the securityContext that the level ${level} asks for`;
  const changed = ofTemplate(context, words);
  return {
    ...changed,
    which: `which the namespace refuses: it enforces the Pod Security level ${level}`,
    persistsIn: (template) =>
      changed.persistsIn!(template) || (containersInStartOrder(template).length > 0 && violates(template)),
  };
};

const policy: Refusal = (context, error) => {
  const [, webhook, rule] = /admission webhook "([^"]+)" denied|ValidatingAdmissionPolicy '([^']+)'/.exec(error) ?? [];
  if ((webhook ?? rule) === undefined) return undefined;
  return {
    ...ofTemplate(context, 'a pod template that the API server accepts: one that meets this policy'),
    which: `which the ${webhook === undefined ? `policy ${rule}` : `webhook ${webhook}`} refuses`,
  };
};

const limits: Refusal = (context, error) => {
  if (!/(?:maximum|minimum) \S+ usage per|limit to request ratio|failed quota: \S+ must specify/.test(error)) {
    return undefined;
  }
  if (context.live.applied.some(({ kind }) => kind === 'LimitRange')) return 'gone';
  return {
    ...ofTemplate(context, 'a pod template that the API server accepts: with the requests and limits of the message'),
    which: `whose resources the ${/failed quota/.test(error) ? 'quota' : 'LimitRange'} of the namespace refuses`,
  };
};

const longName: Refusal = ({ workload: { name, kind } }, error) => {
  if (kind === 'StatefulSet' && name.length > LONGEST && /must be no more than 63 /.test(error)) {
    return {
      which: 'which the API server rejects',
      remedy: manualRemedy(`a StatefulSet with a name of at most ${LONGEST} characters, in the place of this one`),
    };
  }
  return undefined;
};

const REFUSALS: readonly Refusal[] = [
  endingNamespace,
  webhookDown,
  overQuota,
  absentObject,
  podSecurity,
  policy,
  limits,
  longName,
];
