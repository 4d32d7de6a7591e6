/** Problems that a replay reports although the reconciler does not model them: old data, passwords and DNS names. */
import { kubectl, namespaceOption } from '../../advice/kubectl';
import { engineOf } from '../../images';
import { upgradeProblem } from '../../images/upgrades';
import { labelOf } from '../../manifest/metadata';
import type { Manifests } from '../../manifest/objects';
import { type Subject, podName } from '../../subject';
import { configNamed } from '../../subject/names/configs';
import { governingService } from '../rules/governing-service';
import type { Trouble } from '../timeline';

/** Why the pods crash after an image is rolled out, if they do: their claims have the data of the old one. */
export function crashOf(subject: Subject, image: string | undefined): string | undefined {
  const problem = image === undefined || subject.claims.length === 0 ? undefined : upgradeProblem(subject.image, image);
  return problem && `${problem.why}; ${problem.instead}`;
}

/** Scenarios that create the set again, with the claims of the first one. */
const MADE_AGAIN = ['delete-set', 'delete-and-recreate'];

/**
 * Charts make a random password at each installation (sprig's randAlphaNum), and a database keeps the first one in its
 * data (helm/charts#19867).
 */
export function passwordTroubles(subject: Subject, manifests: Manifests, scenario: string): Trouble[] {
  const { claims, problem, manifest, name } = subject;
  if (!MADE_AGAIN.includes(scenario) || claims.length === 0 || problem.whenDeletedDelete) return [];
  const secrets = manifest.object.spec.template.spec.containers
    .filter((container) => engineOf(container)?.keepsData === true)
    .flatMap(({ env = [] }) => env.map(({ valueFrom = {} }) => valueFrom.secretKeyRef?.name ?? ''));
  const made = secrets
    .map((secret) => configNamed(manifests, subject.namespace, 'Secret', secret))
    .find((secret) => labelOf(secret?.raw, 'app.kubernetes.io/managed-by') === 'Helm');
  if (made === undefined) return [];
  return [
    {
      object: `secret/${made.name}`,
      problem:
        `a chart that makes a random password writes another one into Secret ${made.name} when it is installed` +
        ` again, and the claims of ${name} know the first: password authentication failed.` +
        ' The Secret and the claims have to stay, or go, together',
      look: [kubectl(subject, `get secret ${made.name}`), kubectl(subject, 'get pvc')],
    },
  ];
}

/** Problems with the DNS names of the pods, as far as the files show them; the set itself may run. */
export function nameTroubles(subject: Subject, manifests: Manifests): Trouble[] {
  const { name, manifest } = subject;
  const inNamespace = namespaceOption(subject);
  const service = manifest.object.spec.serviceName ?? '';
  return governingService
    .check(subject, manifests)
    .filter(({ severity }) => severity === 'error')
    .map(({ message, advice }) => ({
      object: `statefulset/${name}`,
      problem: `${message}; ${advice}`,
      look: [
        `kubectl get statefulset ${name} -o jsonpath='{.spec.serviceName}'${inNamespace}`,
        `kubectl get service,endpointslices -o wide${inNamespace}`,
        `kubectl exec ${podName(subject, 0)}${inNamespace} -- nslookup ${podName(subject, 0)}` +
          `${service === '' ? '' : `.${service}`}`,
      ],
    }));
}
