import type { Pods } from '../../subject/pods';
import { OPENSEARCH_USER, needsImageUser, writeInDatabase } from './database-advice';
import { anyPodRule, foundInPods, placedContainers } from './pod-rule';
import { imageFactsOf, userOf } from '../../images/data-folders';
import { repositoryOf } from '../../images/reference';
import { isPlainRootImage } from '../../images/root-images';
import type { Container, PodSpec } from '../../manifest/api/types';
import type { Diagnostic } from '../../manifest/diagnostic';
import { isFromConstruct } from '../../manifest/workloads';
import { type PodGroup, SERVERS, serverPods } from '../../subject/pod-groups';
import { containersOf, found, podOf, securityOf, workloadTitle } from './pods';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/image-user';

export const imageUser = anyPodRule({
  id,
  title: 'with runAsNonRoot, an image that starts as root is given a user',
  aboutStart: true,
  checkPods: (pods, subject) => {
    const unreadable = checkFileOwner(pods, subject);
    if (unreadable !== undefined) return [unreadable];
    // OpenShift gives each pod a user.
    if (subject.cluster.isOpenShift) return [];
    if (isDatabase(subject)) return [...checkDatabase(pods, subject), ...checkUserName(pods, subject)];
    return [...rootImages(subject), ...rootUsers(subject)];
  },
});

function rootImages(workload: Pods): Diagnostic[] {
  const spec = podOf(workload);
  const refused = containersOf(workload).filter(
    ({ container }) => lacksUser(container, { spec }) && (isRoot(container) || isPlainRootImage(container.image ?? '')),
  );
  return refused.map(({ container, path }) =>
    found(id, workload, path, {
      // The other images often run with a user that the platform assigns.
      severity: isRoot(container) ? 'error' : 'warning',
      message:
        `container ${container.name} of ${workloadTitle(workload)} has runAsNonRoot,` +
        ` and ${container.image} starts as root${isRoot(container) ? '' : ', so the kubelet refuses it'}`,
      reason: 'the kubelet does not start it: "container has runAsNonRoot and image will run as root"',
      advice: adviseUser(spec, container),
    }),
  );
}

function adviseUser(pod: PodSpec, container: Container): string {
  const user = userOf(container);
  if (!isFromConstruct(pod)) {
    if (user !== undefined) return `write securityContext: {runAsUser: ${user}, fsGroup: ${user}} in the pod template`;
    return 'write a runAsUser with which the image works, or runAsNonRoot: false, in the securityContext of that container';
  }
  if (user !== undefined) return `write securityContext: { user: ${user}, fsGroup: ${user} } in the construct`;
  const place = container.securityContext?.runAsNonRoot ? 'that container' : 'the construct';
  return `write securityContext: { ensureNonRoot: false } in ${place}, or a user with which the image works`;
}

/** kubelet, kuberuntime/security_context_others.go:verifyRunAsNonRoot. */
function rootUsers(workload: Pods): Diagnostic[] {
  return containersOf(workload).flatMap(({ container, path }) => {
    const { runAsNonRoot, runAsUser } = securityOf(workload, container);
    if (runAsNonRoot !== true || runAsUser !== 0) return [];
    return found(id, workload, path, {
      severity: 'error',
      message: `container ${container.name} of ${workloadTitle(workload)} has runAsNonRoot, and runs as root (user 0)`,
      reason: 'the kubelet does not start it: "container\'s runAsUser breaks non-root policy"',
      advice: 'write runAsNonRoot: false in the securityContext of that container',
    });
  });
}

const isRoot = (container: Container): boolean => imageFactsOf(container)?.startsAsRoot === true;

function lacksUser(container: Container, { spec }: Pick<PodGroup, 'spec'>): boolean {
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...container.securityContext };
  return runAsNonRoot === true && runAsUser === undefined;
}

/** Further images of the constructs. They start as root, or name a user, where the kubelet can only check a number. */
const WITHOUT_USER_ID =
  /(?:^|\/)(?:curlimages\/curl|rclone\/rclone|apache\/kafka|library\/nats|(?:coreos|etcd-development)\/etcd)$/;

const needsUser = (container: Container): boolean =>
  isRoot(container) || WITHOUT_USER_ID.test(repositoryOf(container.image ?? ''));

/**
 * A securityContext replaces the securityContext of the engine. A securityContext without any id is meant for a
 * platform that assigns them.
 */
function checkDatabase(pods: PodGroup, subject: Pods): Diagnostic[] {
  const refused = placedContainers(pods).find(({ container }) => lacksUser(container, pods) && needsUser(container));
  if (refused === undefined) return [];
  const { container, path } = refused;
  const {
    securityContext: { fsGroup, runAsGroup } = {},
    containers: [server],
  } = serverPods(subject).spec;
  const group = fsGroup ?? runAsGroup;
  const user = userOf(server) ?? (group || 1000);
  const advice =
    container.name === 'migrate'
      ? 'give the application a user in its securityContext'
      : writeInDatabase(`securityContext: { user: ${user}, fsGroup: ${fsGroup ?? user} }`);
  return [
    foundInPods(id, pods, path, {
      severity: group === undefined ? 'warning' : 'error',
      message:
        `container ${container.name} of ${pods.title} has runAsNonRoot,` +
        ` and lacks the user id that ${container.image} needs for that`,
      reason: 'the kubelet does not start it, unless the platform assigns a user, as OpenShift does',
      advice,
    }),
  ];
}

/** The probes of these servers log in at the socket, under the name of their system user. */
const NEEDS_USER_NAME = /(?:^|\/)library\/(?:mysql|mariadb)$/;

/** CRI-O adds the user of a container to its /etc/passwd. */
function checkUserName(pods: PodGroup, subject: Pods): Diagnostic[] {
  const [server] = pods.spec.containers;
  if (pods.role !== SERVERS || subject.cluster.hasCriO) return [];
  if (!NEEDS_USER_NAME.test(repositoryOf(server.image ?? ''))) return [];
  // Asynchronous servers log in with an account that needs no system user.
  if (/mysql[/-]asynchronous-/.test(JSON.stringify(server.readinessProbe ?? {}))) return [];
  const { runAsUser } = { ...pods.spec.securityContext, ...server.securityContext };
  const own = userOf(server);
  if (!runAsUser || own === undefined || runAsUser === own) return [];
  if (server.volumeMounts?.some(({ mountPath }) => mountPath === '/etc/passwd' || mountPath === '/etc')) return [];
  return [
    foundInPods(id, pods, [...pods.path, 'securityContext', 'runAsUser'], {
      severity: 'error',
      message: `${pods.title} runs as user ${runAsUser}, which has no name in ${server.image}`,
      reason: 'its probes log in under the name of their user, so no server becomes ready',
      advice:
        `${writeInDatabase(`securityContext: { user: ${own}, fsGroup: ${own} }`)},` +
        ' or mount an /etc/passwd with that user',
    }),
  ];
}

function checkFileOwner(pods: PodGroup, subject: Pods): Diagnostic | undefined {
  if (pods.role !== SERVERS || !needsImageUser(subject)) return undefined;
  const [server] = pods.spec.containers;
  const { runAsUser, runAsGroup, fsGroup } = { ...pods.spec.securityContext, ...server.securityContext };
  if ([runAsUser, runAsGroup, fsGroup].includes(OPENSEARCH_USER)) return undefined;
  if (runAsUser === undefined && !subject.cluster.isOpenShift) return undefined;
  return foundInPods(id, pods, [...pods.path, 'securityContext'], {
    severity: 'error',
    message: `${pods.title} does not run as user ${OPENSEARCH_USER}, to whom the files of ${server.image} belong`,
    reason: 'OpenSearch cannot read its programs and settings, and does not start',
    advice: writeInDatabase(`securityContext: { user: ${OPENSEARCH_USER}, fsGroup: ${OPENSEARCH_USER} }`),
  });
}
