import { RequestError } from '../base/request';
import type { Gates } from '../kubernetes/gates';
import { KNOWN_GATES, defaultGates, gateProblem } from '../kubernetes/gates';
import { CANDIDATES, KNOWN_VERSIONS, releaseIn, versionText } from '../kubernetes/version';

/** The default version, which src/cluster/statefulset.ts models. */
export const KUBERNETES = '1.34';

/** A version of Kubernetes with its feature gates. */
export interface Kubernetes {
  /** With the patch, such as `1.34.4`. */
  readonly version: string;
  /** The values of all configurable gates that affect a StatefulSet. */
  readonly gates: Gates;
  /** The gates that differ from their defaults. */
  readonly changed: Gates;
}

/** A remark on the selected version. */
export interface VersionRemark {
  readonly severity: 'note' | 'warning';
  readonly text: string;
}

/** A remark if the version is the default one, or if another one takes its place. */
export function versionRemark(named: string | undefined): VersionRemark | undefined {
  const { known, takenFor } = releaseIn(named ?? KUBERNETES)!;
  const version = versionText(known);
  if (named === undefined) {
    const text = `checked for Kubernetes ${version}; if your cluster has another version, name it with --kubernetes`;
    return { severity: 'note', text };
  }
  const candidate = CANDIDATES.get(version);
  if (candidate !== undefined && takenFor !== 'newer') {
    return { severity: 'note', text: `${named} is checked as the release candidate ${candidate}` };
  }
  switch (takenFor) {
    case undefined:
      return undefined;
    case 'patch':
      return { severity: 'note', text: `${named} is checked as ${version}, the last known patch release` };
    default:
      return {
        severity: 'warning',
        text: `Kubernetes ${named} is ${takenFor} than all known versions, so it is checked as ${version}`,
      };
  }
}

/** Options that select a version. */
export interface KubernetesOptions {
  /**
   * The version of the cluster: `1.34.4`, `v1.34.4`, or `1.34` for its last known patch release.
   *
   * @default '1.34'
   */
  readonly kubernetes?: string;
  /**
   * Feature gates of the API server and the controller manager, such as `{ MaxUnavailableStatefulSet: true }`.
   *
   * @default - the defaults of the version
   */
  readonly featureGates?: Gates;
}

/** Throws a RequestError for an unknown version or gate, and for a gate that cannot be set. */
export function kubernetesOf({ kubernetes = KUBERNETES, featureGates = {} }: KubernetesOptions): Kubernetes {
  const known = releaseIn(kubernetes)?.known;
  if (known === undefined) {
    throw new RequestError(`unknown version of Kubernetes ${kubernetes}; known are ${KNOWN_VERSIONS.join(', ')}`);
  }
  const version = versionText(known);
  const defaults = defaultGates(known);
  for (const [gate, value] of Object.entries(featureGates)) {
    const problem = gateProblem(gate, value, known);
    if (problem === undefined) continue;
    throw new RequestError(
      KNOWN_GATES.includes(gate)
        ? `${problem}, in Kubernetes ${version}; those that can be set there are ${Object.keys(defaults).join(', ')}`
        : `${problem}; known are ${KNOWN_GATES.join(', ')}`,
    );
  }
  const changed = Object.entries(featureGates).filter(([gate, value]) => gate in defaults && defaults[gate] !== value);
  return {
    version,
    gates: { ...defaults, ...Object.fromEntries(changed) },
    changed: Object.fromEntries(changed.sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

/** `1.34.4`, or `1.34.4 with MaxUnavailableStatefulSet=true`. */
export function kubernetesText(version: string, changed: Gates): string {
  const gates = Object.entries(changed).map(([gate, value]) => `${gate}=${value}`);
  return gates.length === 0 ? version : `${version} with ${gates.join(', ')}`;
}
