/** Writes the sets of a release as one StatefulDatabase, with all properties that are not about the engine. */
import { clientProps } from './clients';
import { markDatabaseFields, PATCHED_FIELDS } from './database-fields';
import { isOfOldPod } from './notes';
import {
  antiAffinity,
  disruptionBudget,
  placement,
  resources,
  seconds,
  size,
  tolerations,
  topologySpread,
  updateStrategy,
  withOwnAntiAffinity,
} from './properties';
import { governingName, keptServices } from './services';
import { findBudget, type Synthesize, type ProgramPart } from './workload';
import { typed } from '../../manifest/api/typed';
import type { PodSpec, StringMap } from '../../manifest/api/types';
import type { Path } from '../../manifest/fields';
import type { Json, JsonObject } from '../../manifest/json';
import { annotationsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { podLabels, podSpec } from '../../manifest/workloads';
import { CannotAdopt, type AsDatabase } from '../engines/adopter';
import { call, CHART, create, name, type Props, type Statement, unlessEmpty } from '../program/code';
import { type Patch, patchStatement } from '../program/patches';
import { POD, type SecretKey, ChartWorkload } from '../release/chart-workload';
import { CONTAINER_LISTS } from '../release/fields';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import { type Storage, requireStorage } from '../release/volumes';

export function translateDatabase(
  release: Release,
  servers: readonly ChartWorkload[],
  asDatabase: AsDatabase,
  synthesize: Synthesize,
): ProgramPart {
  const { primary } = asDatabase;
  const { spec, set } = primary;
  const pod = placedPod(primary);
  const storage = requireStorage(primary, asDatabase.dataPath);
  const claim = storage.spec ?? {};
  noteStorage(primary, storage);
  noteRequiredAntiAffinity(primary, asDatabase.replicas);
  if (storage.template === undefined && asDatabase.replicas > 1) {
    throw new CannotAdopt(
      `StatefulSet ${primary.name} has the existing PVC ${storage.claims[0]} and replicas, ` +
        'but in one StatefulSet either every server has a PVC from a template, or none. ' +
        'Adopt the release without its replicas',
    );
  }
  const selector = spec.selector?.matchLabels;
  const budget = findBudget(set.raw, release.objects) ?? budgetOfPods(primary);
  const services = keptServices(release, servers, asDatabase);
  const patches = podPatches(primary);
  const governing = governingName(primary);
  const passwords = inOneSecret(asDatabase.credentials);
  const certificate = inOneSecret(asDatabase.certificate);
  const props: Props = {
    engine: asDatabase.engine,
    replicas: asDatabase.replicas,
    storage: size(claim.resources?.requests?.storage ?? '8Gi'),
    storageClassName: storage.template && claim.storageClassName,
    claim: storage.template ? undefined : call('Claim.existing', storage.claims[0]),
    claimName: storage.name === 'data' ? undefined : storage.name,
    matchLabels: selector,
    labels: unlessEmpty(without(withoutOwner(podLabels(set.raw)), Object.keys(selector ?? {}))),
    service: governing === undefined ? undefined : call('GoverningService.create', { name: governing }),
    credentials: passwords && call('Credentials.fromSecretName', passwords.secret, passwords.renamed),
    // The migration changes no connection. Without this line, a later rollout adds the certificate.
    tls: certificate || asDatabase.props?.tlsSecretName ? undefined : false,
    tlsSecretName: certificate?.secret,
    // With tlsSecretKeys, the servers get only the files that it names.
    tlsSecretKeys: certificate?.renamed && certificate.keys,
    resources: resources(primary.container),
    updateStrategy: updateStrategy(spec),
    terminationGracePeriod:
      (pod.terminationGracePeriodSeconds ?? 0) > 300 ? seconds(pod.terminationGracePeriodSeconds) : undefined,
    disruptionBudget: budget && disruptionBudget(budget.raw),
    antiAffinity: antiAffinity(spec, pod) ?? name('AntiAffinity.NONE'),
    ...placement(spec, pod, primary.name),
    ...asDatabase.props,
    ...clientProps(servers, primary, asDatabase.props?.metrics !== undefined),
  };
  const target = call('ApiObject.of', name('database'));
  const code = create('StatefulDatabase', CHART, primary.name, props);
  const folder = subPathPatches(primary, storage, () => synthesize([{ code }]));
  const rest: Statement[] = [
    ...annotationStatements(primary),
    ...tolerations('database.workload', pod),
    ...patchStatement(target, patches),
    ...patchStatement(target, folder, 'The data stay in their subPath, and the rest of the PVC stays as it is.'),
    ...services.statements,
  ];
  for (const server of servers) markDatabaseFields(server, asDatabase);
  return {
    statements: [{ constant: rest.length > 0 ? 'database' : undefined, code }, ...rest],
    taken: [...services.taken, ...(budget ? [budget] : [])],
  };
}

/** The old pod, with Bitnami's default anti-affinity in the form that has a property. */
export const placedPod = ({ spec, pod, namespace }: ChartWorkload): PodSpec =>
  withOwnAntiAffinity(spec, pod, namespace);

function noteStorage({ ledger, set }: ChartWorkload, { spec, claims: [claim], isForOnePod }: Storage): void {
  if (spec === undefined) {
    ledger.note(
      set,
      `PVC ${claim}`,
      'open',
      'the input lacks it, so the size of the PVC in the cdk8s app is a ' +
        `guess. Correct storage, or add the output of kubectl get pvc ${claim} -o yaml to the input`,
    );
  } else if (isForOnePod) {
    ledger.note(
      set,
      `PVC ${claim}`,
      'open',
      'with ReadWriteOncePod, no pod can try the volume before writes stop. ' + 'Try the steps on a copy of it',
    );
  }
}

/** The terms of the old sets kept only the pods of each set apart, so a replica may share the primary's node. */
function noteRequiredAntiAffinity({ ledger, set, pod, replicas: own }: ChartWorkload, replicas: number): void {
  const terms = pod.affinity?.podAntiAffinity ?? {};
  if (replicas === own || terms.requiredDuringSchedulingIgnoredDuringExecution === undefined) return;
  ledger.mark(
    set,
    [...POD, 'affinity', 'podAntiAffinity'],
    'open',
    `the ${replicas} servers are one StatefulSet now, so it ` +
      'keeps all of them apart. With fewer nodes or zones than that, write AntiAffinity.PREFERRED',
  );
}

/** With another fsGroup, the kubelet would change the group of all files on the claim, also outside of the subPath. */
function subPathPatches(
  primary: ChartWorkload,
  { name: volume, subPath }: Storage,
  synthesize: () => JsonObject[],
): Patch[] {
  if (subPath === undefined) return [];
  const pod = podSpec(synthesize().find(({ kind }) => kind === 'StatefulSet')!);
  const patches: Patch[] = [];
  for (const field of CONTAINER_LISTS) {
    pod[field]?.forEach(({ volumeMounts = [] }, index) => {
      for (const [position, mount] of volumeMounts.entries()) {
        if (mount.name !== volume) continue;
        const value = mount.subPath === undefined ? subPath : `${subPath}/${mount.subPath}`;
        patches.push({ path: [...POD, field, index, 'volumeMounts', position, 'subPath'], value });
      }
    });
  }
  const fsGroup = primary.pod.securityContext?.fsGroup;
  if (fsGroup !== pod.securityContext?.fsGroup) {
    patches.push({ path: [...POD, 'securityContext', 'fsGroup'], value: fsGroup });
  }
  return patches;
}

/**
 * A budget with fewer labels than the selector of the set. Beside one of the construct, it would forbid every eviction.
 */
const budgetOfPods = ({ set, objects }: ChartWorkload): WrittenObject | undefined =>
  objects.find(
    ({ kind, name: own, raw }) =>
      kind === 'PodDisruptionBudget' &&
      own === set.name &&
      disruptionBudget(raw) !== undefined &&
      selects(typed(raw, 'PodDisruptionBudget').spec?.selector ?? {}, podLabels(set.raw)),
  );

/** @returns the Secret, its key for each wanted key, and the keys that have another name */
function inOneSecret(
  keys: { readonly [key: string]: SecretKey } | undefined,
): { secret: string; keys: Props; renamed?: Props } | undefined {
  if (keys === undefined) return undefined;
  const secrets = [...new Set(Object.values(keys).map(({ secret }) => secret))];
  if (secrets.length > 1) {
    throw new CannotAdopt(
      `the servers read from the Secrets ${secrets.join(' and ')}, and the construct from one. ` +
        'Put the keys into one Secret first',
    );
  }
  const all = Object.entries(keys).map(([wanted, { key }]) => [wanted, key]);
  const renamed = unlessEmpty(Object.fromEntries(all.filter(([wanted, key]) => wanted !== key)));
  return { secret: secrets[0], keys: Object.fromEntries(all), renamed };
}

/** @param isWanted by the key of an annotation */
export function annotationStatements(
  { set, spec }: ChartWorkload,
  isWanted: (key: string) => boolean = () => true,
): Statement[] {
  const add = (member: string, annotations: StringMap): Statement[] =>
    Object.entries(withoutOwner(annotations))
      .filter(([key, value]) => isWanted(key) && !isOfOldPod(key, value))
      .map(([key, value]) => ({ code: call(`database.workload.${member}.addAnnotation`, key, value) }));
  return [...add('metadata', annotationsOf(set.raw)), ...add('podMetadata', annotationsOf(spec.template))];
}

export function podPatches(server: ChartWorkload): Patch[] {
  const pod = placedPod(server);
  const patches: Patch[] = [];
  const add = (path: Path, value: Json | undefined): void => {
    if (value !== undefined) patches.push({ path: [...POD, ...path], value });
  };
  for (const field of PATCHED_FIELDS) add([field], pod[field]);
  if (pod.affinity?.podAntiAffinity && antiAffinity(server.spec, pod)) {
    add(['affinity', 'nodeAffinity'], pod.affinity.nodeAffinity);
    add(['affinity', 'podAffinity'], pod.affinity.podAffinity);
  } else {
    add(['affinity'], pod.affinity);
  }
  // The time zone decides which time a server stores for `now`.
  const zone = server.take('TZ');
  if (zone !== undefined) add(['containers', 0, 'env', '-'], { name: 'TZ', value: zone });
  if (!topologySpread(server.spec, pod)) add(['topologySpreadConstraints'], pod.topologySpreadConstraints);
  return patches;
}
