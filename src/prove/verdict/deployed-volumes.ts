/** The recovery points that Deployments state. No search is needed for them, so they are findings and notes of the run. */
import { inProse } from '../../base/format';
import type { Cluster } from '../../environment';
import type { Kubernetes } from '../../environment/kubernetes';
import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import { annotationOf } from '../../manifest/metadata';
import {
  kindAndName,
  type Manifests,
  mayMention,
  type WrittenManifests,
  type WrittenObject,
} from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { MOST_STATED_LINES, type Stated, statedBy, statedText } from '../../manifest/stated';
import { workloadPods } from '../../subject/pods';
import { readSidecar } from '../../subject/volume-backups';
import { volumeFacts } from '../facts/volume-backups';
import { answerOf, assumptionsIn, type DirectAnswer } from '../outages/answer';

export const RECOVERY_POINT = 'stated/loses-at-most';

/** Kustomize's commonAnnotations copies the guarantees of a StatefulSet to each Deployment. */
export function statesRecoveryPoint(object: WrittenObject, { statefulSets }: WrittenManifests): boolean {
  if (!isKind(object, 'Deployment') || !mayMention(object, /guarantees/)) return false;
  const annotation = annotationOf(object.raw, GUARANTEES_ANNOTATION);
  if (annotation === undefined) return false;
  if (readSidecar(object.raw) !== undefined) return true;
  const isCopy = statefulSets.some(({ raw }) => annotationOf(raw, GUARANTEES_ANNOTATION) === annotation);
  return !isCopy && statedBy(object.raw).stated.some(({ id }) => id === RECOVERY_POINT);
}

export interface DeployedAnswer {
  /** The line as it is written, if it is no recovery point. */
  readonly line: string;
  readonly stated?: Stated;
  readonly answer: DirectAnswer;
}

const NO_RECOVERY_POINT: DirectAnswer = {
  verdict: 'undecided',
  why: 'a Deployment can state only recovery points',
  advice: 'write a line such as "loses at most 25 hours after the loss of the cluster"',
  evidence: [],
};

export function deployedAnswers(
  deployment: WrittenObject,
  manifests: Manifests,
  { kubernetes, cluster, running }: { kubernetes: Kubernetes; cluster: Cluster; running?: object },
): DeployedAnswer[] {
  if (!statesRecoveryPoint(deployment, manifests)) return [];
  const subject = { ...workloadPods(deployment, kubernetes, cluster), running };
  const { stated: lines, unknown } = statedBy(deployment.raw);
  const tooMany = lines.length > MOST_STATED_LINES ? [`and ${lines.length - MOST_STATED_LINES} more lines`] : [];
  return [
    ...lines.slice(0, MOST_STATED_LINES).map((stated) => ({
      line: statedText(stated),
      stated,
      answer: stated.id === RECOVERY_POINT ? answerOf(volumeFacts({ stated, subject, manifests })) : NO_RECOVERY_POINT,
    })),
    ...[...unknown.slice(0, MOST_STATED_LINES), ...tooMany].map((line) => ({
      line: line.slice(0, 100),
      answer: NO_RECOVERY_POINT,
    })),
  ];
}

/** An error if the line is broken, and a warning if it is undecided. */
export function findingAbout(deployment: WrittenObject, { line, answer }: DeployedAnswer): Diagnostic | undefined {
  if (answer.verdict === 'holds') return undefined;
  const isBroken = answer.verdict === 'breaks';
  return {
    rule: RECOVERY_POINT,
    severity: isBroken ? 'error' : 'warning',
    message: isBroken
      ? `${kindAndName(deployment)} breaks its guarantee "${line}"`
      : `the guarantee "${line}" of ${kindAndName(deployment)} cannot be decided, because ${answer.why}`,
    ...(isBroken && { reason: answer.why }),
    advice: answer.advice,
    where: deployment.at('metadata', 'annotations', GUARANTEES_ANNOTATION),
  };
}

export function checkDeployedVolumes(
  manifests: Manifests,
  kubernetes: Kubernetes,
  cluster: Cluster,
): { readonly findings: Diagnostic[]; readonly kept: Sentence[] } {
  const all = manifests.others.flatMap((object) =>
    deployedAnswers(object, manifests, { kubernetes, cluster }).map((each) => ({ object, ...each })),
  );
  return {
    findings: all.flatMap((each) => findingAbout(each.object, each) ?? []),
    kept: all
      .filter(({ answer }) => answer.verdict === 'holds')
      .map(
        ({ object, line, answer: { why, evidence } }) =>
          `${kindAndName(object)} ${line}, by its settings: ${why} (assuming that ${inProse(assumptionsIn(evidence))})`,
      ),
  };
}
