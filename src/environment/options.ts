import { Kubernetes, KubernetesOptions, kubernetesOf, versionRemark } from './kubernetes';
import { readClusterProfile } from './profile';
import type { ClusterProfile } from './profile';
import { MistakesError, RequestError } from '../base/request';
import { versionIn } from '../kubernetes/version';
import type { Diagnostic } from '../manifest/diagnostic';
import type { ManifestFile } from '../manifest/read';

/** Options that describe the cluster. */
export interface ClusterOptions extends KubernetesOptions {
  /**
   * A cluster profile: the bytes of a YAML file, and the path that error messages name.
   * @default - nodes and storage as the manifests need them
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/cluster-profile.md
   */
  readonly cluster?: ManifestFile;
}

export interface Where {
  readonly kubernetes: Kubernetes;
  readonly profile?: ClusterProfile;
  /** Conflicts between the options and the profile. */
  readonly diagnostics: readonly Diagnostic[];
  /** Remarks on the version, if it is not exactly the one that the options name. */
  readonly notes: readonly string[];
}

/**
 * The cluster that the options describe; their version and gates override the version and gates of the profile. Throws
 * a RequestError for invalid options.
 */
export function whereOf({ cluster, ...options }: ClusterOptions): Where {
  if (cluster === undefined) return { kubernetes: kubernetesOf(options), ...remarksOn(options.kubernetes) };
  const read = readClusterProfile(cluster);
  if ('mistakes' in read) throw new MistakesError(read.mistakes);
  const { profile } = read;
  checkProfile(profile);
  const chosen = {
    kubernetes: options.kubernetes ?? profile.kubernetes,
    featureGates: { ...profile.featureGates, ...options.featureGates },
  };
  const { notes, diagnostics } = remarksOn(chosen.kubernetes);
  return {
    kubernetes: kubernetesOf(chosen),
    profile,
    notes,
    diagnostics: [...contradictions(profile, options), ...diagnostics],
  };
}

function remarksOn(version: string | undefined): Pick<Where, 'notes' | 'diagnostics'> {
  const remark = versionRemark(version);
  if (remark === undefined) return { notes: [], diagnostics: [] };
  if (remark.severity === 'note') return { notes: [remark.text], diagnostics: [] };
  const reason = 'the proof does not cover the differences between the two versions';
  return {
    notes: [],
    diagnostics: [
      { rule: 'cluster/version', severity: 'warning', message: remark.text, reason, advice: 'update this program' },
    ],
  };
}

/** Checks the version and gates of the profile alone, whatever overrides them. */
function checkProfile({ kubernetes, featureGates, at }: ClusterProfile): void {
  try {
    kubernetesOf({
      ...(kubernetes === undefined ? {} : { kubernetes }),
      ...(featureGates === undefined ? {} : { featureGates }),
    });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    const field = kubernetes !== undefined && versionIn(kubernetes) === undefined ? 'kubernetes' : 'featureGates';
    throw new MistakesError([
      {
        rule: 'cluster/profile',
        severity: 'error',
        message: error.message,
        advice: 'write the version and the feature gates of the cluster',
        where: at(field),
      },
    ]);
  }
}

function contradictions(
  { kubernetes, featureGates = {}, at }: ClusterProfile,
  options: KubernetesOptions,
): Diagnostic[] {
  const gates = Object.entries(options.featureGates ?? {}).filter(
    ([gate, value]) => Object.hasOwn(featureGates, gate) && featureGates[gate] !== value,
  );
  const asked = options.kubernetes;
  const isOther =
    kubernetes !== undefined &&
    asked !== undefined &&
    kubernetesOf({ kubernetes }).version !== kubernetesOf({ kubernetes: asked }).version;
  const conflicts = [
    ...(isOther ? [{ what: `Kubernetes ${kubernetes}`, instead: asked, where: at('kubernetes') }] : []),
    ...gates.map(([gate, value]) => ({
      what: `${gate}: ${!value}`,
      instead: `${value}`,
      where: at('featureGates', gate),
    })),
  ];
  return conflicts.map(({ what, instead, where }) => ({
    rule: 'cluster/profile',
    severity: 'warning',
    message: `the cluster profile has ${what}, and the options have ${instead}`,
    reason: 'the options override the profile, so the proof is not about the cluster of the profile',
    advice: 'make both equal, or leave one of them out',
    where,
  }));
}
