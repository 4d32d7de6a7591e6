/**
 * The overview that misses no change of the program. A database has its properties and their effects, without the
 * scripts, helper images and rights that the library chooses. Any other object has all of its fields.
 */
import { protectionMarker } from '../../manifest/guards/objects';
import { PROTECTION_LABEL } from '../../manifest/guards/names';
import { entriesIn, guardPoliciesIn, isMarker } from '../../manifest/guards/recognize';
import { hiddenText } from '../../manifest/secrets/public-values';
import { fieldLines, objectLines } from './fields';
import { type Fact, factsOfObject, titleOf } from './objects';
import { findLosses } from '../../prove/losses';
import { LOSSES, lossText } from '../../prove/loss-table';
import { MIGRATION_ANNOTATION, SQL_MIGRATION_KEY } from '../../manifest/annotations';
import { unique } from '../../manifest/grouped';
import { type JsonObject, objectOrEmpty } from '../../manifest/json';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { allContainers, podSpec } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { databaseOf } from '../../subject/database';
import { isMigration, ownerAmong } from '../../subject/database/parts';
import { propertiesOf } from '../../subject/database/properties';
import { annotationOf, annotationsOf, labelOf } from '../../manifest/metadata';

export function overviewText(sets: readonly Subject[], manifests: Manifests): string {
  const databases = sets.filter((set) => databaseOf(set)?.properties !== undefined);
  const written: WrittenObject[] = databases.map(({ manifest }) => manifest);
  const objects = Object.values<readonly WrittenObject[]>({ ...manifests }).flat();
  const byOwner = Map.groupBy(
    objects.filter((object) => !written.includes(object)),
    ownerAmong(written),
  );
  const policies = guardPoliciesIn(manifests.others);
  const others = byOwner.get(undefined) ?? [];
  return [
    ...databases.flatMap((set) => [
      paragraph(
        `StatefulDatabase ${set.namespace}/${set.name}`,
        [...propertiesOf(set, manifests)!].map((entry) => entry.join(': ')),
      ),
      paragraph(titleOf(set.manifest), [...serverLines(set), ...lossLines(set, manifests)]),
      ...(byOwner.get(set.manifest) ?? []).flatMap(describePart).sort(),
    ]),
    ...others
      .filter((object) => !policies.has(object))
      .map(describeWhole)
      .sort(),
    ...guardPolicyLines(others.filter((object) => policies.has(object))),
  ].join('\n');
}

const describeWhole = (object: WrittenObject): string =>
  paragraph(titleOf(object), markerLines(object) ?? objectLines(object.raw));

/** Undefined unless it is a marker as the library writes it. */
function markerLines(object: WrittenObject): string[] | undefined {
  if (!isMarker(object)) return undefined;
  const claims = entriesIn(object).join(' ');
  const usual = protectionMarker(labelOf(object.raw, PROTECTION_LABEL)!, claims) as JsonObject;
  return objectLines(usual).join() === objectLines(object.raw).join() ? [`protects ${claims}`] : undefined;
}

function lossLines(set: Subject, manifests: Manifests): string[] {
  const table = findLosses(set, manifests);
  if (table === undefined) return [];
  return LOSSES.map((loss) => {
    const { writes, acts } = table[loss];
    return `loses ${lossText(loss)}: writes ${writes}${acts === 'you' ? ', you act' : ''}`;
  });
}

/** The library writes the expressions of a guard. A checksum still shows each patch. */
function guardPolicyLines(objects: readonly WrittenObject[]): string[] {
  if (objects.length === 0) return [];
  const names = unique(objects.map(({ name }) => name)).sort();
  return [
    `Admission policies and bindings ${names.join(', ')}: ${hiddenText(objects.map(describeWhole).sort().join())}`,
  ];
}

const paragraph = (title: string, lines: readonly string[]): string =>
  lines.length === 1 ? `${title}: ${lines[0]}` : [title, ...lines].join('\n  ');

const factLines = (facts: readonly Fact[]): string[] =>
  facts.filter(([, text]) => text !== undefined).map((fact) => fact.join(' '));

const PROBES = ['startup', 'readiness', 'liveness'] as const;

function serverLines({ manifest: { raw } }: Subject): string[] {
  const { template: _template, replicas: _replicas, ...set } = objectOrEmpty(raw.spec);
  const {
    containers,
    initContainers: _init,
    volumes: _volumes,
    automountServiceAccountToken: _token,
    ...pod
  } = podSpec(raw);
  const [server] = containers;
  const { name, image, resources, securityContext } = server;
  const probes = PROBES.filter((probe) => server[`${probe}Probe`] !== undefined);
  return fieldLines({
    ...set,
    template: { ...pod, containers: [{ name, image, resources, securityContext, probes }] },
  });
}

/** The library adds and changes these for its own needs. */
const IMPLIED_KINDS = /^(?:ConfigMap|ServiceAccount|(?:Cluster)?Role(?:Binding)?)$/;

/** The container for SQL files is the library's, so their checksum stands for it. */
function migrationContainers({ raw }: WrittenObject): JsonObject[] {
  const files = annotationOf(raw, MIGRATION_ANNOTATION)?.split(`/${SQL_MIGRATION_KEY}`).at(1);
  const containers = allContainers(podSpec(raw)).filter(({ name }) => name === 'migrate');
  return files === undefined ? containers : containers.map(({ name, env }) => ({ name, env, files }));
}

function describePart(object: WrittenObject): string[] {
  const { kind, raw } = object;
  if (IMPLIED_KINDS.test(kind)) return [];
  if (kind.endsWith('Secret')) return [describeWhole(object)];
  const containers = isMigration(object) ? migrationContainers(object) : [];
  const fields = fieldLines({ annotations: annotationsOf(raw), containers });
  return [paragraph(titleOf(object), [...factLines(factsOfObject(object)).sort(), ...fields])];
}
