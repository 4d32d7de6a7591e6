import { configIn } from './data-mounts';
import { makerOfSecret } from './made-secrets';
import { podText } from './pod-text';
import { containersOf, found, type LocatedContainer, runningContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { engineOf } from '../../images';
import type { Manifests } from '../../manifest/objects';
import { isJob, serverPods } from '../../subject/pod-groups';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/renewed-certificates';

/** Annotations of controllers that restart pods when a Secret changes. */
const RESTARTS = /reloader\.stakater\.com\/|wave\.pusher\.com\/update-on-config-change/;

interface Use extends LocatedContainer {
  readonly secret: string;
  readonly isSubPath: boolean;
}

/** Only for Secrets of a Certificate of cert-manager among the files: others may never be renewed. */
export const renewedCertificates = workloadRule({
  id,
  title: 'a renewed certificate reaches the server',
  aboutService: true,
  check: (subject, manifests) => {
    // Each run has a new pod, which reads the Secret anew.
    if (isJob(serverPods(subject))) return [];
    const uses = usesOf(subject).filter(
      ({ secret }) => makerOfSecret(manifests, subject.namespace, secret)?.kind === 'Certificate',
    );
    const { metadata, spec } = subject.manifest.object;
    const annotations = Object.keys({ ...metadata.annotations, ...spec.template.metadata?.annotations });
    if (annotations.some((name) => RESTARTS.test(name))) return [];
    return [...new Set(uses.map(({ secret }) => secret))].flatMap((secret) => {
      const same = uses.filter((use) => use.secret === secret);
      const why = whyOld(subject, manifests, same);
      if (why === undefined) return [];
      return [
        found(id, subject, [...same[0].path, 'volumeMounts'], {
          severity: 'warning',
          message:
            `${workloadTitle(subject)} keeps its old certificate when cert-manager renews Secret ${secret}:` +
            ` ${why}`,
          reason: 'unless the pods restart in between, the old one expires, and clients refuse the server',
          advice:
            'restart the pods when the Secret changes: with Reloader, write annotations:' +
            ` {secret.reloader.stakater.com/reload: ${secret}} in the StatefulSet`,
        }),
      ];
    });
  },
});

/** The mounts of Secrets. */
const usesOf = (subject: Pods): Use[] =>
  containersOf(subject).flatMap((placed) =>
    (placed.container.volumeMounts ?? []).flatMap(({ name, subPath = '' }) => {
      const source = configIn(subject, name) ?? {};
      return [source.secretName ?? '', ...(source.sources ?? []).map((projection) => projection.secret?.name ?? '')]
        .filter((secret) => secret !== '')
        .map((secret) => ({ ...placed, secret, isSubPath: subPath !== '' }));
    }),
  );

function whyOld(subject: Pods, manifests: Manifests, uses: readonly Use[]): string | undefined {
  const running = uses.filter((use) => runningContainers(subject).some(({ container }) => container === use.container));
  if (running.length === 0) return 'only an init container reads it';
  const following = running.filter(({ isSubPath }) => !isSubPath);
  if (following.length === 0) return 'a file that is mounted with subPath never follows its Secret';
  // Another container with the same files may watch them.
  if (new Set(following.map(({ container }) => container)).size > 1) return undefined;
  const { name, reloadCertificates: reload } = engineOf(following[0].container) ?? {};
  if (reload === undefined) return undefined;
  const { text: all, isWhole } = podText(subject, manifests);
  if (!isWhole || reload.matches.test(all)) return undefined;
  return `${name} reads the files again only after ${reload.command}`;
}
