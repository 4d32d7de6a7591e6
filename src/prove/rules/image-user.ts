import { writeInDatabase } from './database-advice';
import { foundInPods, placedContainers, podRule } from './pod-rule';
import { imageFactsOf, userOf } from '../../images/data-folders';
import { repositoryOf } from '../../images/reference';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Container } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { type PodGroup, isDatabase, serverPods } from '../../subject/pod-groups';

const id = 'hygiene/image-user';

/** A warning, because an admission controller may add the user, as OpenShift does. */
export const imageUser = podRule({
  id,
  title: 'with runAsNonRoot, an image that starts as root is given a user',
  aboutStart: true,
  checkPods: (pods, subject) => {
    if (subject.cluster.isOpenShift) return [];
    if (isDatabase(subject)) return checkDatabase(pods, subject);
    const refused = placedContainers(pods).filter(({ container }) => lacksUser(container, pods) && isRoot(container));
    return refused.map(({ container, path }) => foundInPods(id, pods, path, {
      severity: 'warning',
      message: `container ${container.name} of ${pods.title} has runAsNonRoot, and ${container.image} starts as root`,
      reason: 'the kubelet does not start it: "container has runAsNonRoot and image will run as root"',
      advice: `write securityContext: {runAsUser: ${userOf(container)}, fsGroup: ${userOf(container)}} in the pod template`,
    }));
  },
});

const isRoot = (container: Container): boolean => imageFactsOf(container)?.startsAsRoot === true;

function lacksUser(container: Container, { spec }: PodGroup): boolean {
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...container.securityContext };
  return runAsNonRoot === true && runAsUser === undefined;
}

/** Further images of the constructs. They start as root, or name a user, where the kubelet can only check a number. */
const WITHOUT_USER_ID =
  /(?:^|\/)(?:curlimages\/curl|rclone\/rclone|apache\/kafka|library\/nats|(?:coreos|etcd-development)\/etcd)$/;

const needsUser = (container: Container): boolean =>
  isRoot(container) || WITHOUT_USER_ID.test(repositoryOf(container.image ?? ''));

/** A securityContext replaces that of the engine. One without any id is meant for a platform that assigns them. */
function checkDatabase(pods: PodGroup, subject: Subject): Diagnostic[] {
  const refused = placedContainers(pods).find(({ container }) => lacksUser(container, pods) && needsUser(container));
  if (refused === undefined) return [];
  const { container, path } = refused;
  const { securityContext: { fsGroup, runAsGroup } = {}, containers: [server] } = serverPods(subject).spec;
  const group = fsGroup ?? runAsGroup;
  const user = userOf(server) ?? (group || 1000);
  const advice = container.name === 'migrate'
    ? 'give the application a user in its securityContext'
    : writeInDatabase(`securityContext: { user: ${user}, fsGroup: ${fsGroup ?? user} }`);
  return [foundInPods(id, pods, path, {
    severity: group === undefined ? 'warning' : 'error',
    message: `container ${container.name} of ${pods.title} has runAsNonRoot, and lacks the user id that ${container.image} needs for that`,
    reason: 'the kubelet does not start it, unless the platform assigns a user, as OpenShift does',
    advice,
  })];
}
