/** Errors of helm and kubectl, and lines of logs, that people paste. They name no pod. */
import { policiesNotPermitted, protectedObject, unwatchedSet } from './guards';
import { refusedClaim, refusedObject, refusedSet } from './refusals';
import { anyOf, inSequence } from '../../base/patterns';
import { readRefusal, REFUSAL_START } from '../../refusals/read';
import { readOnlyStep, refusalSteps } from '../causes/advice';
import { LIVE_KINDS, POLICY_KINDS } from '../live/kinds';
import type { PastedLine } from '../live/pasted-line';
import type { Findings, State, WorkloadDiagnosis } from '../report';
import { TROUBLED, repairSteps } from '../report';
import { LOG_LINES } from './server-logs';
import { kubectl } from '../../advice/kubectl';
import { GUARDS_SINCE, RELEASE } from '../../manifest/guards/names';
import { WATCH_NAME } from '../../manifest/guards/objects';
import { linear } from '../../manifest/linear';

type MessageDiagnosis = Findings & Partial<Pick<WorkloadDiagnosis, 'kind' | 'name'>>;

interface Message {
  readonly pattern: RegExp;
  /** @param object the message with its further lines */
  readonly answer: (found: RegExpExecArray, namespace: string, object: string) => MessageDiagnosis;
  /** Present if the message is only a symptom: the states of workloads that explain it. */
  readonly explainedBy?: readonly State[];
}

const MESSAGES: readonly Message[] = [
  {
    // The event of a probe is a cause of its pod.
    pattern: new RegExp(`^(?!.*probe failed).*${REFUSAL_START.source}`),
    answer: (_, namespace, object) => {
      const refusal = readRefusal(object)!;
      return {
        name: 'the log',
        state: 'STUCK',
        what: `comes from a pod which refuses to go on (${refusal.id})`,
        steps: refusalSteps(refusal, refusal.namespace ?? namespace),
      };
    },
  },
  {
    pattern: linear(
      /deletion protection: ([\w.-]+) .{0,500}?kubectl annotate (pvc|serviceaccount) (\w[\w.-]*) \S+ -n (\w[\w-]*)/,
    ),
    answer: ([, name, kind, released, namespace]) =>
      protectedObject(name, kubectl({ namespace }, ['annotate', kind, released, RELEASE])),
  },
  {
    pattern: new RegExp(`binding '(\\w[\\w.-]{0,250}${WATCH_NAME})' denied request`),
    answer: ([, binding]) => unwatchedSet(binding),
  },
  {
    // Argo CD: IsResourcePermitted in gitops-engine's sync, and the comparison of an Application.
    pattern: /ValidatingAdmissionPolicy(?:Binding)? is not permitted in project ([\w.-]*\w)/,
    answer: ([, project]) => policiesNotPermitted(project),
  },
  {
    pattern: linear(
      /[Cc]luster level ValidatingAdmissionPolicy(?:Binding)? .{0,300}can ?not be managed when in namespaced mode/,
    ),
    answer: () => policiesNotPermitted(),
  },
  {
    pattern: /(?<![\w:.])(?:resource )?[\w.]*:(\w+) is not permitted in project ([\w.-]*\w)/,
    answer: ([, kind, project]) => ({
      state: 'STUCK',
      what: `is not synced, because the Argo CD project ${project} does not permit the kind ${kind}`,
      steps: [
        {
          words: `let the owner of the AppProject ${project} permit that kind, or move the object to an application that may have it`,
        },
      ],
    }),
  },
  {
    pattern: /the server doesn't have a resource type "validatingadmissionpolic/,
    answer: (_, namespace) => ({
      name: 'kubectl',
      state: 'UNDECIDED',
      what: `has printed no objects, because clusters before Kubernetes 1.${GUARDS_SINCE} have no admission policies`,
      steps: [
        readOnlyStep(
          kubectl({ namespace }, [
            'get',
            LIVE_KINDS.filter((kind) => !POLICY_KINDS.includes(kind)).join(','),
            '-o',
            'yaml',
          ]),
        ),
      ],
    }),
  },
  ...LOG_LINES.map(({ pattern, which, remedy }): Message => ({
    pattern,
    answer: () => ({
      name: 'the log',
      state: 'STUCK',
      what: `comes from a pod ${which}`,
      steps: [{ words: remedy }],
    }),
  })),
  {
    pattern: linear(
      /StatefulSet(?:\.apps)? \\?"([^"\\]+)\\?" is invalid: .*updates to statefulset spec for fields other than/,
    ),
    answer: ([, name], namespace) => ({ kind: 'StatefulSet', name, ...refusedSet(name, namespace) }),
  },
  {
    pattern: linear(/StatefulSet(?:\.apps)? \\?"([^"\\]+)\\?" is invalid: \[?([\w.[\]]+): .*field is immutable/),
    answer: ([, name, field], namespace) => ({ kind: 'StatefulSet', name, ...refusedSet(name, namespace, field) }),
  },
  {
    pattern: inSequence(
      /(?:persistentvolumeclaims|PersistentVolumeClaim) \\?"([^"\\]+)\\?" is (?:forbidden|invalid): /,
      linear(/.*(?:can be resized|less than|is immutable)/),
    ),
    answer: ([, name], _, object) => ({ kind: 'PersistentVolumeClaim', name, ...refusedClaim(object) }),
  },
  {
    pattern: linear(/update Pod (\S+) in StatefulSet (\S+) failed error: .*pod updates may not change fields/),
    answer: ([, pod, name]) => ({
      kind: 'StatefulSet',
      name,
      state: 'STUCK',
      what: `waits for ${pod}, whose identity or volumes differ from the StatefulSet's, and cannot be updated`,
      why: ['the controller tries to correct the pod in place, which the API server rejects'],
      steps: [
        { words: `make sure that ${pod} has its data in PVCs; then delete it, and the StatefulSet creates it anew` },
      ],
    }),
  },
  {
    pattern: inSequence(
      linear(/\b([A-Z]\w+)(?:\.[\w.]+)? \\?"([^"\\]+)\\?" is invalid: \[?([\w.[\]]+): /),
      linear(/.*(?:is immutable|may not change|updates to \w+ are forbidden)/),
    ),
    answer: ([, kind, name, field], _, object) => ({ kind, name, ...refusedObject(kind, field, object) }),
  },
  {
    pattern: linear(/\b([A-Z]\w+)(?:\.[\w.]+)? \\?"([^"\\]+)\\?" is invalid: \[?([\w.[\]/-]+): [A-Z]/),
    answer: ([, kind, name, field]) => ({
      kind,
      name,
      state: 'STUCK',
      what: `is refused by the API server because of ${field}`,
      steps: [{ words: `correct ${field} as the message says, and apply it again` }],
    }),
  },
  {
    pattern: /another operation \(install\/upgrade\/rollback\) is in progress/,
    answer: () => ({
      state: 'STUCK',
      what: 'waits for an earlier helm command, which still runs or was interrupted',
      why: ['the last revision of the release is pending, and helm never ends that state by itself'],
      steps: [
        {
          words:
            'make sure that no helm runs; then roll the release back to its last deployed revision, and upgrade again',
        },
      ],
    }),
  },
  {
    pattern: /\b(\w+) \\?"([^"\\]+)\\?" in namespace \S+ exists and cannot be imported into the current release/,
    answer: ([, kind, name]) => ({
      kind,
      name,
      state: 'STUCK',
      what: 'exists, and does not belong to this Helm release',
      steps: [
        {
          words:
            'if no other release owns it, give it the label and the annotations that the error names; do not delete it',
        },
      ],
    }),
  },
  {
    pattern: /has no deployed releases/,
    answer: () => ({
      state: 'STUCK',
      what: 'has no revision that helm could upgrade: its first installation failed or was interrupted',
      steps: [
        {
          words: 'uninstall the release and install it again;' + ' that deletes the PVCs that the chart itself has',
        },
      ],
    }),
  },
  {
    pattern: /^Error.*failed calling webhook \\?"([^"\\]+)/,
    answer: ([, webhook]) => ({
      state: 'STUCK',
      what: `waits for the webhook ${webhook}, which does not answer`,
      steps: [{ words: 'bring the webhook up, or delete its configuration if it was uninstalled; then try again' }],
    }),
  },
  {
    pattern: /\bjob (\S+) failed: (?:BackoffLimitExceeded|DeadlineExceeded)/,
    explainedBy: TROUBLED,
    answer: ([, name]) => ({
      kind: 'Job',
      name,
      state: 'UNDECIDED',
      what: 'is a hook of the chart, and has failed',
      why: ['only the log of its pod knows why'],
    }),
  },
  {
    pattern: linear(/evicting pods?\/\\?"([^"\\]+)\\?".*violate the pod's disruption budget/),
    explainedBy: [...TROUBLED, 'HELD', 'MOVES'],
    answer: ([, name]) => ({
      kind: 'Pod',
      name,
      state: 'UNDECIDED',
      what: 'is not evicted: its PodDisruptionBudget allows no disruption',
      why: ['another pod of the PodDisruptionBudget is not ready, or the PodDisruptionBudget never allows one'],
    }),
  },
  {
    pattern: anyOf(
      /^Error: .*(?:timed out waiting for the condition|context deadline exceeded|not ready)/i,
      /^Waiting for (?:\d+ pods to be ready|partitioned roll out|statefulset|deployment|daemon set)/,
      /exceeded its progress deadline/,
    ),
    explainedBy: [...TROUBLED, 'MOVES'],
    answer: () => ({
      state: 'UNDECIDED',
      what: 'waits for pods or jobs that do not become ready',
      why: ['this message does not say which or why; the pods do'],
    }),
  },
  {
    pattern: /^Error: [A-Z]+ FAILED: /,
    answer: () => ({ state: 'UNDECIDED', what: 'has failed, for a reason that this message does not explain' }),
  },
];

/** Whether `diagnose` has an answer to this line. */
export const isKnownMessage = (text: string): boolean => MESSAGES.some(({ pattern }) => pattern.test(text));

/** Tools repeat their messages, with small differences. */
const MAX_QUOTATIONS = 3;

/** @param states the states of the workloads of the input, whose diagnosis may explain a symptom */
export function answersTo(lines: readonly PastedLine[], states: ReadonlySet<State>): WorkloadDiagnosis[] {
  const answered = lines.flatMap(({ text, where, namespace, below = '', statusOf }) => {
    const message = MESSAGES.find(({ pattern }) => pattern.test(text));
    if (message === undefined || message.explainedBy?.some((state) => states.has(state))) return [];
    const { proof: _, steps, ...answer } = message.answer(message.pattern.exec(text)!, namespace, `${text}${below}`);
    const evidence = [
      { object: statusOf ?? 'the input', reason: statusOf ? 'status' : `line ${where.line}`, message: text },
    ];
    const unnamed = { kind: '', name: 'the rollout', namespace, where, why: [] };
    return [{ ...unnamed, ...answer, steps: repairSteps(steps), evidence }];
  });
  return [...Map.groupBy(answered, ({ kind, name, what }) => `${kind} ${name} ${what}`).values()].map((same) => {
    const distinct = new Map(same.map(({ evidence: [each] }) => [each.message, each]));
    return { ...same.at(-1)!, evidence: [...distinct.values()].slice(-MAX_QUOTATIONS) };
  });
}
