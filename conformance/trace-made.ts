/** The pods and claims that src/admission/derived-objects.ts derives from a recorded set, in the format of traces. */
import type { SetObject, Write } from './trace-format';
import { claimsOfPod, podOf } from '../src/admission/derived-objects';
import type { Profile } from '../src/cluster/profile';
import { ordinalIn } from '../src/diagnose/live/metadata';
import type { JsonObject } from '../src/manifest/json';

/** The governing Service of all recorded sets. */
const SERVICE = 'svc';

function manifestOf({ n, spec }: SetObject, template: JsonObject): JsonObject {
  return {
    metadata: { name: n, namespace: 'default' },
    spec: {
      serviceName: SERVICE,
      selector: { matchLabels: { ...spec.sel } },
      template,
      volumeClaimTemplates: (spec.claims ?? []).map((name) => ({ metadata: { name }, spec: {} })),
    },
  };
}

/** The recorded fields of a new pod. */
type Made = Pick<Write, 'rev' | 'idx' | 'pn' | 'pvc' | 'img' | 'host' | 'lbl' | 'own'>;

const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX = 'apps.kubernetes.io/pod-index';
const REVISION = 'controller-revision-hash';

interface MadePod {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly spec: {
    readonly hostname: string;
    readonly subdomain: string;
    readonly containers: readonly { readonly image: string }[];
    readonly volumes: readonly { readonly persistentVolumeClaim?: { readonly claimName: string } }[];
  };
}

/** @param template of the revision from which the pod is created */
export function madePod(
  set: SetObject,
  template: JsonObject,
  name: string,
  revision: string,
  { labelsPodIndex }: Profile,
): Made {
  const { metadata, spec } = podOf(
    manifestOf(set, template),
    ordinalIn(name)!,
    revision,
    labelsPodIndex,
  ) as unknown as MadePod;
  const { [REVISION]: rev, [POD_NAME]: pn, [POD_INDEX]: idx, ...lbl } = metadata.labels;
  return {
    rev,
    idx,
    lbl,
    ...(pn === metadata.name ? {} : { pn }),
    pvc: spec.volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []).sort(),
    img: spec.containers[0].image,
    host: `${spec.hostname}.${spec.subdomain}`,
    own: [`set:${set.uid}:c:b`],
  };
}

export const podText = ({ rev, idx, pn, pvc = [], img, host, lbl = {}, own = [] }: Made): string =>
  `of ${rev}, index ${idx}${pn === undefined ? '' : `, name label ${pn}`}, image ${img}, host ${host}, claims ${pvc}, labels ${labelsText(lbl)}, owners ${own}`;

/** The labels of a new claim, by its name. It has no owner yet. */
export function madeClaim(set: SetObject, name: string): string {
  const ordinal = ordinalIn(name)!;
  const claim = claimsOfPod(manifestOf(set, {}), ordinal).find(
    ({ metadata }) => (metadata as JsonObject).name === name,
  );
  return claimText({ lbl: (claim?.metadata as JsonObject | undefined)?.labels as Record<string, string> });
}

export const claimText = ({ lbl = {}, refs = [] }: Pick<Write, 'lbl' | 'refs'>): string =>
  `labels ${labelsText(lbl)}, owners ${refs}`;

const labelsText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${value}`)
    .join(' ');
