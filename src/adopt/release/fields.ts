/** The parts of sets and Services that many files of `adopt` read. */
import { typed } from '../../manifest/api/typed';
import type { Container, ContainerPort, ObjectMeta, PodSpec, ServiceSpec, StringMap } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { rawPodTemplate, setSpec } from '../../manifest/workloads';

export const CONTAINER_LISTS = ['initContainers', 'containers'] as const;
export const METADATA_MAPS = ['labels', 'annotations'] as const;

export const serviceSpec = (service: JsonObject): ServiceSpec => typed(service.spec, 'ServiceSpec');

export const selectorLabels = (set: JsonObject): StringMap => setSpec(set).selector?.matchLabels ?? {};

/** The ports of the containers, without the ports of init containers. */
export const containerPorts = ({ containers }: PodSpec): ContainerPort[] =>
  containers.flatMap(({ ports = [] }) => ports);

export const commandWords = ({ command = [], args = [] }: Container): string[] => [...command, ...args];

/** The metadata of a set and of its pod template, each with its path. */
export const setAndPodMetadata = (set: JsonObject): { path: string[]; metadata: ObjectMeta }[] => [
  { path: ['metadata'], metadata: metadataOf(set) },
  { path: ['spec', 'template', 'metadata'], metadata: metadataOf(rawPodTemplate(set)) },
];
