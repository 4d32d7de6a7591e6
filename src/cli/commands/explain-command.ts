import { isSearched, isStated, STATED_IDS } from '../../manifest/stated';
import { readFileSync } from 'fs';
import { join } from 'path';
import { ENGINES } from '../../images';
import { isValidReference } from '../../images/reference';
import { UsageError } from '../../input/usage-error';
import { nearest } from '../../manifest/nearest';
import { guardsText } from '../../report/guards-text';
import { imageText } from '../../report/image-text';
import type { Core } from '../core';
import type { Terminal } from '../output/terminal';
import { PACKAGE_FOLDER } from '../package-folder';
import { linear } from '../../manifest/linear';

const PAGES = join(PACKAGE_FOLDER, 'docs', 'reference', 'guarantees');

/** `explain`: the page of a rule, of the one that a message is about, or of an image; or the list of all rules. */
export function explainCommand(words: readonly string[], core: Core, terminal: Terminal): number {
  terminal.out(words.length === 0 ? table(core.guarantees) : page(words.join(' '), core));
  return 0;
}

function page(rule: string, core: Core): string {
  if (rule === 'guards') return guardsText();
  if (rule === 'scenarios') return table(core.scenarios.map(({ name, title }) => ({ id: name, title })));
  if (rule === 'outages' || STATED_IDS.some((id) => id === rule && !isSearched(id)))
    return readFileSync(join(PAGES, 'outages.md'), 'utf8');
  if (rule === 'stated' || isStated(rule)) return readFileSync(join(PAGES, 'stated.md'), 'utf8');
  const ids = core.guarantees.map(({ id }) => id);
  const image = !ids.includes(rule) && isValidReference(rule) ? imageText(rule) : undefined;
  if (image !== undefined) return image;
  const [first, ...more] = ids.includes(rule) ? [] : rulesFor(rule);
  if (first !== undefined) {
    const others =
      more.length === 0
        ? ''
        : `\nThe same message can have another cause: cdk8s-stateful explain ${more.join(', or ')}\n`;
    return `${page(first, core)}${others}`;
  }
  if (/\s/.test(rule)) {
    throw new UsageError(
      'no page is known for this message. Paste the line that says why, such as one of kubectl describe pod;' +
        ' all pages: cdk8s-stateful explain',
    );
  }
  if (rule.includes(':') && isValidReference(rule)) {
    throw new UsageError(
      `nothing is known about the image ${rule}. Known servers: ${ENGINES.map(({ name }) => name)
        .sort()
        .join(', ')}`,
    );
  }
  if (!ids.includes(rule))
    throw new UsageError(
      `unknown rule ${rule}; the nearest are ${nearest(rule, ids).join(', ')}. All of them: cdk8s-stateful explain`,
    );
  return readFileSync(join(PAGES, `${rule.replace('/', '-')}.md`), 'utf8');
}

function table(rows: Core['guarantees']): string {
  const width = Math.max(...rows.map(({ id }) => id.length));
  return rows.map(({ id, title }) => `${id.padEnd(width)}  ${title}\n`).join('');
}

/** The rules that a message is about, the likeliest first. */
const rulesFor = (message: string): readonly string[] => MESSAGES.find(([pattern]) => pattern.test(message))?.[1] ?? [];

/**
 * Events, errors of kubectl and lines of logs, with the rules whose pages explain them, the likeliest first. The first
 * match wins, so list specific patterns before general ones.
 */
export const MESSAGES: readonly (readonly [message: RegExp, rules: readonly string[]])[] = [
  // Servers and their entry points.
  [/exec format error|no match for platform/i, ['hygiene/architecture']],
  [/has runAsNonRoot and image will run as root/i, ['hygiene/image-user']],
  [/max_map_count/i, ['hygiene/kernel-settings']],
  [/could not resize shared memory/i, ['hygiene/shared-memory']],
  [/are too open|has group or world access|accessible by owner only/i, ['hygiene/key-files']],
  [linear(/data directory .*has (?:invalid permissions|group or world access)/i), ['hygiene/folder-mode']],
  [/config file \S+ is not writable/i, ['hygiene/rewritten-files']],
  [/database is uninitialized|environment variable is empty or not set/i, ['hygiene/required-variables']],
  [/DUPLICATE_BROKER_REGISTRATION|equal (?:MySQL )?server ids/i, ['hygiene/member-id']],
  [linear(/changing ownership of .* not permitted|has wrong ownership/i), ['hygiene/file-share', 'hygiene/new-volume']],
  [/certificate has expired/i, ['hygiene/renewed-certificates']],
  [/OOMKilled/i, ['hygiene/memory-limit']],
  [linear(/probe (?:failed|errored).*command.* timed out/i), ['hygiene/probe-timeout']],
  [/setting volume ownership/i, ['hygiene/volume-ownership']],
  [/any security context constraint/i, ['hygiene/openshift-user']],
  [/EvictedByVPA/i, ['hygiene/vertical-autoscaler']],
  // The scheduler (pkg/scheduler/framework/plugins, ErrReason*).
  [/unbound immediate PersistentVolumeClaims/i, ['storage/binds', 'hygiene/storage-class']],
  [
    /volume node affinity conflict|find available persistent volumes to bind/i,
    ['storage/binds', 'placement/schedulable'],
  ],
  [
    /waiting for first consumer|no persistent volumes available for this claim|waiting for a volume to be created/i,
    ['storage/binds'],
  ],
  [linear(/storageclass\S* "?[^"]*"? not found|ProvisioningFailed/i), ['hygiene/storage-class', 'storage/binds']],
  [/persistentvolumeclaim "?[^"\s]*"? (?:not found|is being deleted)/i, ['rollout/converges', 'storage/kept']],
  [
    /didn't match pod (?:anti-)?affinity|satisfy existing pods anti-affinity|pod topology spread/i,
    ['placement/schedulable', 'hygiene/anti-affinity'],
  ],
  [
    /untolerated taint|node affinity\/selector|Insufficient \S+|Too many pods|nodes are available|FailedScheduling/i,
    ['placement/schedulable'],
  ],
  // Volumes (attach-detach controller, kubelet).
  [
    /Multi-Attach error|already (?:exclusively )?(?:attached|used by pod)|FailedAttachVolume/i,
    ['storage/single-writer', 'hygiene/shared-claim'],
  ],
  // Evictions (registry/core/pod/rest/eviction.go).
  [/more than one PodDisruptionBudget/i, ['hygiene/disruption-budget']],
  [/violate the pod's disruption budget|cannot evict pod/i, ['availability/drainable', 'hygiene/disruption-budget']],
  // The API server and its admission plugins.
  [
    /updates to statefulset spec for fields other than/i,
    ['hygiene/claim-labels', 'hygiene/selector-labels', 'rollout/admitted'],
  ],
  [/violates PodSecurity/i, ['hygiene/pod-security']],
  [/exceeded quota|failed quota/i, ['hygiene/quota']],
  [/(?:minimum|maximum) \S+ usage per|limit to request ratio/i, ['hygiene/limit-range']],
  [
    linear(/serviceaccount "?[^"]*"? not found|looking up service account|no PriorityClass with name/i),
    ['hygiene/named-objects'],
  ],
  [/must be no more than 63 (?:characters|bytes)/i, ['hygiene/name-length', 'rollout/admitted']],
  // The kubelet.
  [
    /couldn't find key|CreateContainerConfigError|references non-existent|(?:secret|configmap) "[^"]*" not found/i,
    ['hygiene/config-keys'],
  ],
  [/lost\+found|exists but is not empty|permission denied/i, ['hygiene/new-volume', 'hygiene/data-path']],
  [/read-only file system/i, ['hygiene/read-only-root', 'hygiene/rewritten-files']],
  [
    /ErrImagePull|ImagePullBackOff|pulling image|failed to pull/i,
    ['rollout/recovers', 'hygiene/image-tag', 'hygiene/image-registry'],
  ],
  [
    /liveness probe failed|failed liveness probe|failed startup probe/i,
    ['hygiene/liveness-probe', 'hygiene/recovery-time'],
  ],
  [/readiness probe failed|startup probe failed/i, ['boot/completes', 'hygiene/readiness-probe']],
  [/port is deprecated|tcp:\/\/\d+\.\d+\.\d+\.\d+:\d+/i, ['hygiene/service-links']],
  [
    /no such host|NXDOMAIN|can't find|name or service not known|not resolve|name resolution|unknown ?host/i,
    ['network/peers', 'hygiene/peer-names', 'hygiene/dns-policy', 'network/governing-service'],
  ],
  [/connection timed out|i\/o timeout|no route to host/i, ['hygiene/network-policy', 'network/peers']],
  [
    /CrashLoopBackOff|restarting failed container/i,
    ['rollout/recovers', 'hygiene/new-volume', 'hygiene/recovery-time'],
  ],
  // kubectl rollout status (kubectl/pkg/polymorphichelpers/rollout_status.go).
  [/partitioned roll ?out to finish/i, ['hygiene/partition', 'rollout/converges']],
  [/waiting for \d+ pods to be ready|rolling update to complete/i, ['rollout/converges', 'boot/completes']],
  [
    /NodeNotReady|node\.kubernetes\.io\/(?:unreachable|not-ready)|node is not ready/i,
    ['identity/at-most-one', 'rollout/converges'],
  ],
  // Pods that the API server refused, and resources that it does not serve.
  [
    linear(/FailedCreate|in StatefulSet \S+ failed|StatefulSet\S* "[^"]*" is invalid|no matches for kind/i),
    ['rollout/admitted'],
  ],
];
