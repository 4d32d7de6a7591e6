/** Containers whose script waits for something that only starts after them. */
import { NAMES_PUBLISHED } from '../../cluster/problem';
import type { Container } from '../../manifest/api/types';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, StatefulSet } from '../../manifest/objects';
import type { SetContext } from '../names/environment';
import { type PodName, podNamesIn } from '../names/hosts';
import { type PodText, textsOfContainer } from '../names/texts';
import { isHeadless, namesIn, selectsOnly } from '../surroundings';
import { linear } from '../../manifest/linear';

/** Why a wait never ends. */
export type Endless =
  /** No pod with that ordinal is ever wanted. */
  | 'no such pod'
  /** A process has to answer there, and none runs before the wait is over. */
  | 'no answer'
  /** Only ready pods have the name, and none is ready before the wait is over. */
  | 'no name'
  /** The pod is created only when this one is ready. */
  | 'later pod';

/** A wait that never ends. */
export interface Wait {
  readonly container: string;
  readonly path: readonly (string | number)[];
  /** The name that it waits for, such as `brick-0.brick`. */
  readonly name: string;
  /** In the order in which they have to be fixed: without the first one, the next still applies. */
  readonly why: readonly Endless[];
}

/** Loops that end when a command succeeds. */
const LOOP = linear(/\b(?:until|while\s+!)\s+([^;\n]+?)\s*[;\n]\s*do\b([^]*?)\bdone\b/g);
const LOOKUP = /(?:^|[\s(|])(?:nslookup|dig|host|ping|getent\s+(?:ahosts\w*|hosts))\s/;
const CONNECTION = /(?:^|[\s(|])(?:nc|ncat|telnet|curl|wget|pg_isready|mysqladmin|mysql|redis-cli|mongosh?|psql)\s/;

/**
 * The first wait that never ends. Only loops that every pod runs count, and only those without `break`, `exit` or
 * `return`.
 */
export function endlessWait(context: SetContext): Wait | undefined {
  for (const { container, path } of startingContainers(context.set.object)) {
    for (const text of textsOfContainer(container, path, context)) {
      for (const [, command, body] of loopsOf(text)) {
        if (WAY_OUT.test(body) || /&&|\|\|/.test(command)) continue;
        const found = waitIn({ ...text, text: command }, context);
        if (found !== undefined && found.why.length > 0) return { container: container.name, path, ...found };
      }
    }
  }
  return undefined;
}

/** Init containers, and those that a probe calls ready only once their script is through. */
function startingContainers({
  spec: {
    template: { spec },
  },
}: StatefulSet) {
  const inField = (field: 'initContainers' | 'containers', counts: (container: Container) => boolean) =>
    (spec[field] ?? []).flatMap((container, index) =>
      counts(container) ? [{ container, path: ['spec', 'template', 'spec', field, index] }] : [],
    );
  return [
    ...inField('initContainers', ({ restartPolicy }) => restartPolicy !== 'Always'),
    ...inField('containers', ({ readinessProbe, startupProbe }) => (readinessProbe ?? startupProbe) !== undefined),
  ];
}

const WAY_OUT = /\b(?:break|exit|return)\b/;

/**
 * The loops of a script, without those that depend on a condition, such as the ordinal of the pod, and those that wait
 * for what the script itself has started.
 */
const loopsOf = ({ text }: PodText): RegExpExecArray[] =>
  [...text.matchAll(LOOP)].filter(({ index }) => {
    const before = text.slice(0, index);
    const count = (word: RegExp) => before.match(word)?.length ?? 0;
    const isConditional =
      count(/\b(?:if|case)\b/g) > count(/\b(?:fi|esac)\b/g) || linear(/(?:&&|\|\|)\s*\{?\s*$/).test(before);
    return !isConditional && !WAY_OUT.test(before) && !/(?<!&)&(?!&)/.test(before);
  });

function waitIn(text: PodText, { set, manifests }: SetContext): Pick<Wait, 'name' | 'why'> | undefined {
  const forAnswer = CONNECTION.test(text.text);
  if (!forAnswer && !LOOKUP.test(text.text)) return undefined;
  const { services } = nearby(manifests, set.namespace);
  const pod = podNamesIn(text).find((name) => name.set === set.name && name.domain.length > 0);
  if (pod !== undefined) {
    return { name: pod.written, why: whyNever(pod, forAnswer, set, namesIn(set, services) !== NAMES_PUBLISHED) };
  }
  const service = services.find(
    ({ name, object: { spec } }) => isNamed(text.text, name) && selectsOnly(set, manifests, spec.selector),
  );
  if (service === undefined) return undefined;
  if (forAnswer) return { name: service.name, why: ['no answer'] };
  const isHidden = isHeadless(service) && service.object.spec.publishNotReadyAddresses !== true;
  return { name: service.name, why: isHidden ? ['no name'] : [] };
}

function whyNever(
  { isOwn, ordinals }: PodName,
  forAnswer: boolean,
  { object: { spec } }: ManifestObject<StatefulSet>,
  isHidden: boolean,
): Endless[] {
  // A computed ordinal may name another pod each time.
  if (!isOwn && ordinals === undefined) return [];
  const first = spec.ordinals?.start ?? 0;
  const last = ordinals?.[1] ?? first;
  if (last < first || last >= first + spec.replicas) return ['no such pod'];
  if (forAnswer) return ['no answer'];
  const reasons: Endless[] = [];
  if (isHidden) reasons.push('no name');
  if (last > first && spec.podManagementPolicy !== 'Parallel') reasons.push('later pod');
  return reasons;
}

const isNamed = (command: string, service: string): boolean =>
  new RegExp(`(?<![\\w.-])${service}(?:\\.[a-z0-9-]+)*(?![\\w-])`).test(command);
