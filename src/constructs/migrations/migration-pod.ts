/** The part of a migration's pod that comes from its options and from the application. */
import { ApiObject } from 'cdk8s';
import { MigrationRequest } from './require-migration';
import * as kplus from '../kplus';
import { RESTRICTED } from '../pod-parts/container-parts';
import { renderedWithoutEdits } from '../render/phases';
import { Container, Pod, podSelectorOf, requirePod } from '../render/workloads';
import { refuse, warn } from '../validation/refuse';
import { renderContainer } from '../workload/render-container';
import { linear } from '../../manifest/linear';

/** The container with the user's image. */
export const MIGRATE = 'migrate';

export interface MigrationPod {
  readonly container: Container;
  readonly volumes: kplus.k8s.Volume[];
  readonly podAffinity?: kplus.k8s.PodAffinity;
}

/** A migration with an image of its own has only the security context of the application. */
export function ownPod(
  image: string,
  { command, args, envVariables, resources }: MigrationRequest,
  application: ApiObject | undefined,
): MigrationPod {
  const containers = application ? requirePod(application).spec.containers : [];
  const model = containers.find((each) => each.image === image) ?? containers.at(0);
  if (application && model?.image !== image) warnOfOtherTag(application, containers, image);
  const securityContext = application ? model?.securityContext : { ...RESTRICTED, runAsNonRoot: undefined };
  const container = {
    ...renderContainer({ name: MIGRATE, image, command, args, envVariables, resources }),
    imagePullPolicy: model?.imagePullPolicy,
    // The Job lacks the volumes to which the application writes.
    securityContext: securityContext && { ...securityContext, readOnlyRootFilesystem: false },
  };
  return { container, volumes: [] };
}

/** The application's container with other arguments, and without ports, probes and hooks. */
export function derivedPod(options: MigrationRequest, application: ApiObject): MigrationPod {
  const json = renderedWithoutEdits(application);
  const pod = requirePod(application, json);
  const source = sourceContainer(application, options, pod);
  const { command = source.command, args, envVariables = {}, resources } = options;
  const own = renderContainer({ name: MIGRATE, image: source.image ?? '', command, args, envVariables, resources });
  const inherited = source.env?.filter(({ name }) => !Object.hasOwn(envVariables, name)) ?? [];
  // A claim template of a StatefulSet has no volume in the pod template, so its mount is left out.
  const volumes = pod.spec.volumes?.filter(({ name }) => source.volumeMounts?.some((each) => each.name === name)) ?? [];
  const container = {
    ...own,
    imagePullPolicy: source.imagePullPolicy,
    workingDir: source.workingDir,
    env: [...inherited, ...(own.env ?? [])],
    envFrom: source.envFrom,
    resources: resources ? own.resources : source.resources,
    securityContext: source.securityContext,
    volumeMounts: source.volumeMounts?.filter(({ name }) => volumes.some((each) => each.name === name)),
  };
  const hasClaim = volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim);
  return { container, volumes, podAffinity: hasClaim ? preferNodeOf(podSelectorOf(json)) : undefined };
}

/** @throws if the application has no container of the name in the options */
export function sourceContainer(
  application: ApiObject,
  { container: name }: MigrationRequest,
  { spec: { containers } }: Pod = requirePod(application),
): Container {
  const found = containers.find((each) => name === undefined || each.name === name);
  if (found) return found;
  return refuse(
    application,
    `it has no container '${name}'`,
    'the migration would have no image',
    `As container, write one of ${containers.map((each) => `'${each.name}'`).join(', ')}`,
  );
}

/** A ReadWriteOnce claim can be mounted only on the node of the application. */
function preferNodeOf(labelSelector: kplus.k8s.LabelSelector | undefined): kplus.k8s.PodAffinity {
  const podAffinityTerm = { labelSelector, topologyKey: kplus.Topology.HOSTNAME.key };
  return { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
}

const repositoryOf = (image = ''): string => image.replace(linear(/(:[^/@]*)?(@.*)?$/), '');

function warnOfOtherTag(application: ApiObject, containers: readonly Container[], image: string): void {
  const other = containers.find((each) => repositoryOf(each.image) === repositoryOf(image));
  if (!other) return;
  warn(
    application,
    `it runs ${other.image}, and its migration ${image}`,
    'it may start on tables of another release',
    'In place of addMigration, write migrate(workload, { args }), which takes the image of the workload',
  );
}
