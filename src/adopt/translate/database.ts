/** Writes the sets of a release as one StatefulDatabase, and accounts for everything that is not about the engine. */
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
import { budgetOf, type Synthesize, type Written } from './workload';
import type { Path } from '../../manifest/fields';
import type { JsonObject, LabelSelector, WrittenObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { list, number, object, objectIf, podOf, same, text, textIf } from '../../manifest/values';
import { CannotAdopt, type AsDatabase } from '../engines/adopter';
import { call, CHART, create, name, type Props, type Statement, unlessEmpty, type Value } from '../program/code';
import { type Patch, patchStatement } from '../program/patches';
import { POD, type SecretKey, type ChartWorkload } from '../release/chart-workload';
import { podLabelsOf } from '../release/labels';
import { isOfOwner, OWNER_IS_GONE, withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import { type Storage, storageOf } from '../release/volumes';

const OWN = 'the construct has its own';

/** Fields of the pod that mean the same for any image, and have no property. */
const PATCHED = ['nodeSelector', 'schedulerName', 'runtimeClassName', 'hostAliases', 'dnsConfig', 'dnsPolicy'];

export function database(
  release: Release,
  servers: readonly ChartWorkload[],
  asDatabase: AsDatabase,
  synthesize: Synthesize,
): Written {
  const { primary } = asDatabase;
  const { spec, set } = primary;
  const pod = placedPod(primary);
  const storage = storageOf(primary, asDatabase.dataPath);
  const claim = storage.spec ?? {};
  noteStorage(primary, storage);
  noteRequiredAntiAffinity(primary, asDatabase.replicas);
  if (storage.template === undefined && asDatabase.replicas > 1) {
    throw new CannotAdopt(
      `StatefulSet ${primary.name} has the existing claim ${storage.claims[0]} and replicas, ` +
        'but in one set either every server has a claim from a template, or none. ' +
        'Adopt the release without its replicas',
    );
  }
  const selector = objectIf(object(spec, 'selector'), 'matchLabels');
  const budget = budgetOf(set.raw, release.objects) ?? budgetOfPods(primary);
  const services = keptServices(release, servers, asDatabase);
  const patches = podPatches(primary);
  const governing = governingName(primary);
  const [passwords, certificate] = [asDatabase.credentials, asDatabase.certificate].map(inOneSecret);
  const props: Props = {
    engine: asDatabase.engine,
    replicas: asDatabase.replicas,
    storage: size(object(object(claim, 'resources'), 'requests').storage ?? '8Gi'),
    storageClassName: storage.template && textIf(claim, 'storageClassName'),
    claim: storage.template ? undefined : call('Claim.existing', storage.claims[0]),
    claimName: storage.name === 'data' ? undefined : storage.name,
    matchLabels: selector as Value,
    labels: unlessEmpty(without(withoutOwner(podLabelsOf(set.raw)), Object.keys(selector ?? {}))) as Value,
    service: governing === undefined ? undefined : call('GoverningService.create', { name: governing }),
    credentials: passwords && call('Credentials.fromSecretName', passwords.secret, passwords.renamed),
    tlsSecretName: certificate?.secret,
    // With tlsSecretKeys, the servers get only the files that it names.
    tlsSecretKeys: certificate?.renamed && certificate.keys,
    resources: resources(primary.container),
    updateStrategy: updateStrategy(spec),
    terminationGracePeriod:
      number(pod, 'terminationGracePeriodSeconds') > 300 ? seconds(pod.terminationGracePeriodSeconds) : undefined,
    disruptionBudget: budget && disruptionBudget(budget.raw),
    antiAffinity: antiAffinity(spec, pod) ?? name('AntiAffinity.NONE'),
    ...placement(spec, pod, primary.name),
    ...asDatabase.props,
  };
  const target = call('ApiObject.of', name('database'));
  const code = create('StatefulDatabase', CHART, primary.name, props);
  const folder = subPathPatches(primary, storage, () => synthesize([{ code }]));
  const rest: Statement[] = [
    ...annotations(primary),
    ...tolerations('database.workload', pod),
    ...patchStatement(target, patches),
    ...patchStatement(target, folder, 'The data stay in their subPath, and the rest of the claim stays as it is.'),
    ...services.statements,
  ];
  for (const server of servers) accountFor(server, asDatabase);
  return {
    statements: [{ constant: rest.length > 0 ? 'database' : undefined, code }, ...rest],
    taken: [...services.taken, ...(budget ? [budget] : [])],
  };
}

/** The old pod, with Bitnami's default anti-affinity in the form that has a property. */
export const placedPod = ({ spec, pod, namespace }: ChartWorkload): JsonObject =>
  withOwnAntiAffinity(spec, pod, namespace);

function noteStorage({ account, set }: ChartWorkload, { spec, claims: [claim], isForOnePod }: Storage): void {
  if (spec === undefined) {
    account.note(
      set,
      `claim ${claim}`,
      'open',
      'the input lacks it, so the size of the claim in the program is a ' +
        `guess. Correct storage, or add the output of kubectl get pvc ${claim} -o yaml to the input`,
    );
  } else if (isForOnePod) {
    account.note(
      set,
      `claim ${claim}`,
      'open',
      'with ReadWriteOncePod, no pod can try the volume before writes stop. ' + 'Try the steps on a copy of it',
    );
  }
}

/** The terms of the old sets kept only the pods of each set apart, so a replica may share the primary's node. */
function noteRequiredAntiAffinity({ account, set, pod, replicas: own }: ChartWorkload, replicas: number): void {
  const terms = object(object(pod, 'affinity'), 'podAntiAffinity');
  if (replicas === own || terms.requiredDuringSchedulingIgnoredDuringExecution === undefined) return;
  account.mark(
    set,
    [...POD, 'affinity', 'podAntiAffinity'],
    'open',
    `the ${replicas} servers are one set now, so it ` +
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
  const pod = podOf(synthesize().find(({ kind }) => kind === 'StatefulSet')!);
  const [old, now] = [primary.pod, pod].map((each) => object(each, 'securityContext').fsGroup);
  return [
    ...['initContainers', 'containers'].flatMap((field) =>
      list(pod, field).flatMap((container, index) =>
        list(container, 'volumeMounts').flatMap((mount, at) =>
          mount.name !== volume
            ? []
            : [
                {
                  path: [...POD, field, index, 'volumeMounts', at, 'subPath'],
                  value: mount.subPath === undefined ? subPath : `${subPath}/${mount.subPath}`,
                },
              ],
        ),
      ),
    ),
    ...(old === now ? [] : [{ path: [...POD, 'securityContext', 'fsGroup'], value: old }]),
  ];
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
      selects(object(object(raw, 'spec'), 'selector') as LabelSelector, podLabelsOf(set.raw)),
  );

/** @returns the Secret, its key for each wanted one, and those of them that have another name */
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
export function annotations(
  { set, spec }: ChartWorkload,
  isWanted: (key: string) => boolean = () => true,
): Statement[] {
  return (
    [
      ['metadata', set.raw],
      ['podMetadata', object(spec, 'template')],
    ] as const
  ).flatMap(([member, owner]) =>
    Object.entries(withoutOwner(object(object(owner, 'metadata'), 'annotations')))
      .filter(([key, value]) => isWanted(key) && !isOfOldPod(key, value))
      .map(([key, value]) => ({ code: call(`database.workload.${member}.addAnnotation`, key, value as Value) })),
  );
}

export function podPatches(server: ChartWorkload): Patch[] {
  const [spec, pod] = [server.spec, placedPod(server)];
  // It decides which time a server stores for `now`.
  const zone = server.take('TZ');
  const affinity = object(pod, 'affinity');
  const hasProperty = antiAffinity(spec, pod) !== undefined;
  const terms =
    hasProperty && affinity.podAntiAffinity
      ? ['nodeAffinity', 'podAffinity'].map((field) => ({ path: [...POD, 'affinity', field], value: affinity[field] }))
      : [{ path: [...POD, 'affinity'], value: pod.affinity }];
  return [
    ...PATCHED.map((field) => ({ path: [...POD, field], value: pod[field] })),
    ...terms,
    {
      path: [...POD, 'containers', 0, 'env', '-'],
      value: zone === undefined ? undefined : { name: 'TZ', value: zone },
    },
    {
      path: [...POD, 'topologySpreadConstraints'],
      value: topologySpread(spec, pod) ? undefined : pod.topologySpreadConstraints,
    },
  ].filter(({ value }) => value !== undefined);
}

/** Marks what `database` has taken over or replaced. The marks of the engine come first, and count. */
export function accountFor(
  server: ChartWorkload,
  { primary, dataPath }: Pick<AsDatabase, 'primary' | 'dataPath'>,
): void {
  const { set, account, spec, pod } = server;
  const replaced = (path: Path, words: string): void => account.mark(set, path, 'replaced', words);
  const other = `the servers are one set now, and all have the setting of ${primary.name}`;
  /** The value of another set counts as taken if the primary has the same. */
  const taken = (path: Path, own: JsonObject = {}, first: JsonObject = own): void => {
    const isSame = same(own[path.at(-1)!], first[path.at(-1)!]);
    account.mark(set, path, isSame ? 'taken' : 'open', isSame ? '' : `${other}: check that it fits these servers, too`);
  };
  const ofPrimary = (path: Path): void => (server === primary ? taken(path) : replaced(path, other));

  for (const path of [['apiVersion'], ['kind'], ['metadata', 'namespace'], ['spec', 'replicas']]) taken(path);
  for (const path of [
    ['metadata', 'name'],
    ['spec', 'selector', 'matchLabels'],
    ['spec', 'serviceName'],
  ]) {
    ofPrimary(path);
  }
  for (const [owner, path] of [
    [set.raw, ['metadata']],
    [object(spec, 'template'), ['spec', 'template', 'metadata']],
  ] as const) {
    for (const field of ['labels', 'annotations']) {
      for (const key of Object.keys(object(object(owner, 'metadata'), field))) {
        if (isOfOwner(key)) replaced([...path, field, key], OWNER_IS_GONE);
        else if (field === 'annotations' || key in podLabelsOf(set.raw)) ofPrimary([...path, field, key]);
        else account.mark(set, [...path, field, key], 'open', 'add it with database.workload.metadata.addLabel');
      }
    }
  }
  replaced(['spec', 'template', 'metadata', 'name'], 'it has no effect');
  taken(['spec', 'updateStrategy'], spec, primary.spec);
  replaced(['spec', 'podManagementPolicy'], OWN);
  account.mark(
    set,
    ['spec', 'persistentVolumeClaimRetentionPolicy'],
    'open',
    'a rollback would delete the claims. After the last step, write persistentVolumeClaimRetentionPolicy',
  );
  for (const field of [...PATCHED, 'tolerations', 'priorityClassName', 'imagePullSecrets']) {
    taken([...POD, field], pod, primary.pod);
  }
  for (const field of ['affinity', 'topologySpreadConstraints', 'serviceAccountName']) ofPrimary([...POD, field]);
  for (const field of [
    'securityContext',
    'terminationGracePeriodSeconds',
    'automountServiceAccountToken',
    'enableServiceLinks',
  ]) {
    replaced([...POD, field], OWN);
  }
  for (const field of ['sysctls', 'supplementalGroups', 'seLinuxOptions']) {
    account.mark(
      set,
      [...POD, 'securityContext', field],
      'open',
      'if the new servers need it, add it with a JSON patch',
    );
  }
  accountForContainer(server, primary);
  server.containers(
    /^(?:init-chmod-data|volume-permissions)$/,
    'replaced',
    'a step gives the files to the user of the new servers',
  );
  server.containers(/./, 'open', 'add it with database.workload.addContainer or addInitContainer');
  replaced([...POD, 'volumes'], 'see the mounts of the volumes');

  const mount = server.mountAt(dataPath);
  if (mount) ofPrimary([...server.path, 'volumeMounts', mount.index]);
  server.mounts(/./, 'open', 'if the new servers need it, mount it in a container of database.workload');
  list(spec, 'volumeClaimTemplates').forEach((template, index) => {
    const path = ['spec', 'volumeClaimTemplates', index];
    if (object(template, 'metadata').name !== mount?.name) {
      return account.mark(set, path, 'open', 'add it with database.workload.addClaim');
    }
    if (server !== primary) return replaced(path, other);
    for (const field of [
      ['metadata', 'name'],
      ['spec', 'resources'],
      ['spec', 'storageClassName'],
    ]) {
      taken([...path, ...field]);
    }
    replaced([...path, 'metadata', 'labels'], 'existing claims keep them');
    if (same(object(template, 'spec').accessModes, ['ReadWriteOnce'])) taken([...path, 'spec', 'accessModes']);
    return account.mark(
      set,
      path,
      'open',
      'existing claims keep it. For the claims of new servers, add it with a JSON patch',
    );
  });
}

function accountForContainer(server: ChartWorkload, primary: ChartWorkload): void {
  for (const field of [
    'name',
    'image',
    'imagePullPolicy',
    'securityContext',
    'ports',
    'startupProbe',
    'livenessProbe',
    'readinessProbe',
  ]) {
    server.mark([field], 'replaced', OWN);
  }
  const [own, first] = [server, primary].map(({ container }) => object(container, 'resources'));
  if (!same(own, first)) {
    server.mark(
      ['resources'],
      'open',
      `all servers get the resources of ${primary.name}: check that they fit these, too`,
    );
  }
  for (const field of ['requests', 'limits']) {
    for (const key of same(own, first) ? Object.keys(object(own, field)) : []) {
      const isTaken =
        key === 'cpu' ||
        key === 'memory' ||
        (key === 'ephemeral-storage' && /^\d+[GT]i$/.test(text(object(own, field), key)));
      if (isTaken) server.mark(['resources', field, key], 'taken');
      if (!isTaken && key === 'ephemeral-storage' && field === 'requests') {
        server.mark(['resources', field, key], 'replaced', 'cdk8s-plus writes only whole gibibytes');
      }
    }
  }
  server.variables(/BITNAMI_DEBUG|OPENSSL_FIPS/, 'replaced', 'only the images of Bitnami read it');
  server.variables(
    /.*/,
    'open',
    'the new servers do not get it. If they need it, use an option of the engine, or add it to their container',
  );
  server.mark(
    ['envFrom'],
    'open',
    'its variables were not read. If they configure the server, use options of the engine',
  );
  list(server.container, 'volumeMounts').forEach((mount, index) => {
    const isScratch = list(server.pod, 'volumes').some(
      (volume) => volume.name === mount.name && volume.emptyDir !== undefined,
    );
    if (isScratch) server.mark(['volumeMounts', index], 'replaced', OWN);
  });
}
