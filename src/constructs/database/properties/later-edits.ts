/** The patches of a program, and its additions to the servers' pods, as properties. */
import { ApiObject, JsonPatch } from 'cdk8s';
import { describeValue, keyText, Property } from './describe-value';
import { listText } from '../../../manifest/properties';
import { hiddenText } from '../../../manifest/secrets/public-values';
import * as kplus from '../../kplus';
import { Servers } from '../../model/servers';
import { entriesOfMetadata, observePatches, patchesOf } from '../../render/overrides';
import { containersOfConstruct } from '../../render/workloads';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { ACCEPT_ANNOTATION } from '../../../manifest/annotations';
import { propertyText } from '../../../subject/database/property-text';

/** Call it when the library has written the servers. Returns a function that lists what the program has added since. */
export function watchEdits({ scope, workload }: Servers): () => Property[] {
  const set = ApiObject.of(workload);
  const setPatches = observePatches(set);
  const containers = containersOfConstruct(workload);
  const written = new Map(containers.flatMap(partsOf).concat(metadataOf(workload)));
  return () => {
    const present = containers.flatMap(partsOf).concat(metadataOf(workload));
    const edited = present.filter(([path, value]) => written.get(path) !== value);
    const added = containersOfConstruct(workload).filter((container) => !containers.includes(container));
    // The library patches only the StatefulSet.
    const objects = scope.node.findAll().filter(ApiObject.isApiObject);
    const patches = objects.flatMap((object) =>
      (object === set ? setPatches : patchesOf(object)).map((patch) => patchText(object, patch)),
    );
    return [
      ...edited.map(([path, value]): Property => [`workload.${keyText(path)}`, valueText(path, value)]),
      ...added.map((each): Property => [`workload.${keyText(each.name)}`, containerText(each)]),
      ...(patches.length === 0 ? [] : [['patch', listText(patches)] as const]),
    ];
  };
}

type Part = readonly [path: string, value: unknown];

/** The parts of a container that cdk8s-plus lets a program add to. */
const partsOf = ({ name, env, mounts, ports }: kplus.Container): Part[] => [
  ...Object.entries(env.variables).map(([key, { value, valueFrom }]): Part => [
    `${name}.env.${key}`,
    valueFrom ?? value,
  ]),
  [`${name}.envFrom`, JSON.stringify(env.sources.map((source) => source._toKube()))],
  ...mounts.map(({ path, volume, ...options }): Part => [`${name}.mount.${path}`, mountText(volume, options)]),
  ...ports.map((port): Part => [`${name}.port.${port.number}`, port.name ?? 'open']),
];

const mountText = ({ name }: kplus.Volume, options: object): string =>
  Object.keys(options).length === 0 ? name : JSON.stringify([name, options]);

function metadataOf({ metadata, podMetadata }: StatefulWorkload): Part[] {
  return Object.entries({ metadata, podMetadata }).flatMap(([name, definition]) =>
    Object.entries(entriesOfMetadata(definition))
      .filter(([key]) => !key.startsWith('cdk8s-stateful/') || key === ACCEPT_ANNOTATION)
      .map(([key, value]): Part => [`${name}.${key}`, value]),
  );
}

const valueText = (name: string, value: unknown): string =>
  typeof value === 'object' ? hiddenText(JSON.stringify(value)) : propertyText(`workload.${name}`, String(value));

function containerText(container: kplus.Container): string {
  const [[, image]] = describeValue('image', container.image);
  const volumes = container.mounts.map(({ volume }) => volume._toKube());
  return `${image} ${hiddenText(JSON.stringify([container._toKube(), volumes]))}`;
}

/** A path such as `env/3/value` does not show whether the value is a secret. */
function patchText({ kind }: ApiObject, patch: JsonPatch): string {
  const { op, path, value, from } = patch._toJson();
  const operand = value ?? from;
  const text = typeof operand === 'string' ? hiddenText(operand) : valueText(path, operand);
  return [kind, op, keyText(path), ...(operand === undefined ? [] : [text])].join(' ');
}
