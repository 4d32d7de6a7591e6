import { distance as editDistance } from 'fastest-levenshtein';
import { configsNamedBy } from './config-values';
import { makerOfSecret } from './made-secrets';
import { found, POD, podOf, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { typed } from '../../manifest/api/typed';
import type { Diagnostic } from '../../manifest/diagnostic';
import { objectOrEmpty } from '../../manifest/json';
import { annotationsOf, metadataOf } from '../../manifest/metadata';
import { nearby, ofKind } from '../../manifest/nearby';
import { meant } from '../../manifest/nearest';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { podSpec } from '../../manifest/workloads';
import { type ConfigName, configNamed } from '../../subject/names/configs';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/named-objects';

const serviceAccounts = ofKind('v1 ServiceAccount');
const priorityClasses = ofKind('scheduling.k8s.io/v1 PriorityClass');

/** The ServiceAccounts that pods of a namespace run as. */
const inUse = perObject(({ statefulSets, others }: Manifests) => {
  const workloads = [...statefulSets, ...others].filter(
    ({ kind, hasTemplate }) => kind === 'Pod' || hasTemplate !== false,
  );
  return new Set(workloads.map(({ raw }) => podSpec(raw).serviceAccountName));
});

/** The specs of all workloads of a namespace as text, to find out whether any of them uses a name. */
const specText = perObject(({ statefulSets, others }: Manifests) =>
  [...statefulSets, ...others]
    .filter(({ kind, hasTemplate }) => kind === 'Pod' || hasTemplate !== false)
    .map(({ raw }) => JSON.stringify(objectOrEmpty(raw.spec)))
    .join(),
);

const configs = { ConfigMap: ofKind('v1 ConfigMap'), Secret: ofKind('v1 Secret') };

const roles = ofKind('rbac.authorization.k8s.io/v1 Role');

/** Whether something in the files makes the object at run time: a controller, or a pod whose Role lets it. */
const isMadeLater = ({ namespace }: Pods, manifests: Manifests, { kind, name }: ConfigName): boolean =>
  (kind === 'Secret' && makerOfSecret(manifests, namespace, name) !== undefined) ||
  roles(nearby(manifests, namespace)).some(({ raw }) =>
    (typed(raw, 'Role').rules ?? []).some(
      (rule) => (rule.resources ?? []).includes(`${kind.toLowerCase()}s`) && rule.verbs.includes('create'),
    ),
  );

const configsByName = perObject((manifests: Manifests) =>
  Map.groupBy([...configs.ConfigMap(manifests), ...configs.Secret(manifests)], ({ kind, name }) => `${kind}/${name}`),
);

/** Annotations of controllers that copy an object to other namespaces. */
export const COPIES = /reflector\.v1\.k8s\.emberstack\.com|replicator\.v1\.mittwald\.de|kubed\.appscode\.com/;

/** A pod sees only the objects of its own namespace. An object that names none may be applied to any. */
function inOtherNamespace(subject: Pods, manifests: Manifests): Diagnostic[] {
  const pod = podOf(subject);
  const account = serviceAccounts(nearby(manifests, subject.namespace)).find(
    ({ name }) => name === (pod.serviceAccountName || 'default'),
  );
  // A pod without pull secrets gets the pull secrets of its ServiceAccount (plugin/pkg/admission/serviceaccount).
  const references = pod.imagePullSecrets ?? typed(account?.raw, 'ServiceAccount').imagePullSecrets ?? [];
  const pullSecrets = references.map((reference): ConfigName => ({ kind: 'Secret', name: reference.name ?? '' }));
  return [...pullSecrets, ...configsNamedBy(subject)].flatMap((config) => {
    const { kind, name } = config;
    if (configNamed(manifests, subject.namespace, kind, name) !== undefined) return [];
    const [other] = configsByName(manifests).get(`${kind}/${name}`) ?? [];
    if (other === undefined || isMadeLater(subject, manifests, config)) return [];
    const isPullSecret = pullSecrets.includes(config);
    const areNamed = [other, subject.manifest].every((object) => (metadataOf(object.raw).namespace ?? '') !== '');
    if ((!areNamed && !isPullSecret) || COPIES.test(Object.keys(annotationsOf(other.raw)).join())) return [];
    // The workloads of that namespace may have one of the same name.
    if (!isPullSecret && specText(nearby(manifests, other.namespace)).includes(JSON.stringify(name))) return [];
    return [
      found(id, subject, isPullSecret ? [...POD, 'imagePullSecrets'] : POD, {
        severity: areNamed ? 'warning' : 'question',
        message:
          `the pods of ${workloadTitle(subject)} name the ${isPullSecret ? 'pull secret' : kind} ${name},` +
          ` and the files have it in the namespace ${other.namespace}, not in ${subject.namespace}`,
        reason:
          'a pod sees only its own namespace,' +
          ` so ${isPullSecret ? 'the pull is refused: ImagePullBackOff' : 'the pods wait'}`,
        advice: `give a ${kind} ${name} with namespace: ${subject.namespace} too`,
      }),
    ];
  });
}

/**
 * A ConfigMap may be defined elsewhere. But if the files have an unused one with a similar name, this name is probably
 * misspelt.
 */
const misspeltConfigs = (subject: Pods, manifests: Manifests): Diagnostic[] =>
  configsNamedBy(subject).flatMap(({ kind, name }) => {
    const near = nearby(manifests, subject.namespace);
    const given = configs[kind](near).map((object) => object.name);
    if (given.length === 0 || given.includes(name)) return [];
    const similar = meant(
      name,
      given.filter((each) => !specText(near).includes(JSON.stringify(each))),
    );
    if (similar === undefined || editDistance(name, similar) > similar.length / 3) return [];
    if (isMadeLater(subject, manifests, { kind, name })) return [];
    return [
      found(id, subject, POD, {
        severity: 'warning',
        message: `the pods of ${workloadTitle(subject)} name the ${kind} ${name}, and the files have ${similar}`,
        reason: `the pods wait until there is a ${kind} ${name}`,
        advice: `write ${similar}, or give the ${kind} ${name} too`,
      }),
    ];
  });

/**
 * The API server refuses pods whose ServiceAccount or PriorityClass does not exist (plugin/pkg/admission). It may be
 * defined elsewhere. But if the files have an unused one, the name is probably wrong.
 */
export const namedObjects = workloadRule({
  id,
  title: 'the ServiceAccount, PriorityClass, ConfigMaps and Secrets that the pods name exist',
  check: (subject, manifests) => {
    const near = nearby(manifests, subject.namespace);
    const pod = podOf(subject);
    const objectTo = (kind: string, field: 'serviceAccountName' | 'priorityClassName', given: readonly string[]) => {
      const name = pod[field] ?? '';
      return found(id, subject, [...POD, field], {
        severity: 'warning',
        message:
          `the pods of ${workloadTitle(subject)} name the ${kind} ${name},` + ` and the files have ${given.join(', ')}`,
        reason:
          `the API server rejects every pod as long as there is no ${kind} ${name};` +
          ' the controller tries again for ever, and only events show it',
        advice: `write ${field}: ${given[0]}, or give the ${kind} ${name} too`,
      });
    };
    const unused = serviceAccounts(near)
      .map(({ name }) => name)
      .filter((name) => !inUse(near).has(name));
    const account = pod.serviceAccountName ?? '';
    const isAbsent = !['', 'default'].includes(account) && serviceAccounts(near).every(({ name }) => name !== account);
    const classes = priorityClasses(manifests).map(({ name }) => name);
    const priority = pod.priorityClassName ?? '';
    const findings = [...misspeltConfigs(subject, manifests), ...inOtherNamespace(subject, manifests)];
    if (isAbsent && unused.length > 0) findings.push(objectTo('ServiceAccount', 'serviceAccountName', unused));
    const isKnown =
      priority === '' || /^system-(?:cluster|node)-critical$/.test(priority) || classes.includes(priority);
    if (!isKnown && classes.length > 0) findings.push(objectTo('PriorityClass', 'priorityClassName', classes));
    return findings;
  },
});
