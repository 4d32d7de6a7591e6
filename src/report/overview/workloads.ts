import { isPublicValue, parametersOf } from '../../images/parameters/table';
import { CERTIFICATES_VOLUME } from '../../manifest/annotations';
import { typed } from '../../manifest/api/typed';
import type { Container } from '../../manifest/api/types';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { allContainers, claimNames, declaredReplicas, podSpec } from '../../manifest/workloads';
import { findLosses } from '../../prove/losses';
import { LOSSES, lossText } from '../../prove/losses/table';
import { givenParameters } from '../../prove/rules/given-parameters';
import type { Subject } from '../../subject';

/** One without a text is left out. */
export type Fact = readonly [label: string, text: string | number | undefined];

export const pairs = (map: object = {}): string =>
  Object.entries(map)
    .map((entry) => entry.join('='))
    .join(', ');

const distinct = (texts: readonly (string | undefined)[]): string => [...new Set(texts)].filter(Boolean).join(', ');

export function factsOfPods({ kind, raw }: WrittenObject): Fact[] {
  const pod = podSpec(raw);
  const containers = allContainers(pod);
  const variables = containers.flatMap(({ env = [] }) => env);
  return [
    ['replicas', declaredReplicas(raw)],
    ['schedule', kind === 'CronJob' ? typed(raw, 'CronJob').spec?.schedule : undefined],
    ['images', distinct(containers.map(({ image }) => image))],
    ['secrets', distinct(variables.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name))],
    ['mounts', distinct(claimNames(pod))],
  ];
}

export function factsOfSet(set: Subject, manifests: Manifests): Fact[] {
  const { template, persistentVolumeClaimRetentionPolicy, podManagementPolicy, updateStrategy } =
    set.manifest.object.spec;
  const { containers, affinity, volumes, topologySpreadConstraints = [] } = template.spec;
  const apart = affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return [
    ...containers.map(resourcesOf),
    ...set.claims.map(({ name, capacity, storageClass }): Fact => [
      'claim',
      `${name} ${capacity} ${storageClass}`.trim(),
    ]),
    ['retention', pairs(persistentVolumeClaimRetentionPolicy)],
    ['order', `${podManagementPolicy}, ${updateStrategy.type}`],
    ['one per', distinct(apart.map(({ topologyKey }) => topologyKey))],
    ['spread', distinct(topologySpreadConstraints.map(({ topologyKey }) => topologyKey))],
    ['tls', volumes?.find(({ name }) => name === CERTIFICATES_VOLUME)?.secret?.secretName],
    ...settingsOf(set, manifests),
    ...lossesOf(set, manifests),
  ];
}

function resourcesOf({ name, resources: { requests, limits } = {} }: Container): Fact {
  return ['resources', `${name}: requests ${pairs(requests) || 'none'}; limits ${pairs(limits) || 'none'}`];
}

/** A free text can be a password, so such a parameter has only its name. */
function settingsOf(set: Subject, manifests: Manifests): Fact[] {
  return givenParameters(set, manifests).flatMap(({ product, container, values }) => {
    const parameters = parametersOf(product, container.image ?? '');
    const shown = [...values].filter(([name]) => isPublicValue(parameters, name));
    const named = [...values.keys()].filter((name) => !isPublicValue(parameters, name));
    return [...shown.map((entry): Fact => ['setting', entry.join('=')]), ['also set', named.join(', ')]];
  });
}

export function lossesOf(set: Subject, manifests: Manifests): Fact[] {
  const table = findLosses(set, manifests);
  if (table === undefined) return [];
  return LOSSES.map((loss) => {
    const { writes, acts } = table[loss];
    return ['loses', `${lossText(loss)}: writes ${writes}${acts === 'you' ? ', you act' : ''}`];
  });
}
