/** The settings that a known server gets, in the form that src/images/hazards judges. */
import { settingsIn } from './data-mounts';
import { givenParameters, patroniAmong, patroniArguments, patroniSettings } from './given-parameters';
import { podOf } from './pods';
import type { Setup } from '../../images/hazards/hazard';
import { DIALECTS } from '../../images/parameters';
import { readElements } from '../../images/parameters/clickhouse';
import { type Assignment, parseOption } from '../../images/parameters/dialect';
import { QUORUM_ANNOTATION } from '../../manifest/annotations';
import type { Container } from '../../manifest/api/types';
import { annotationOf } from '../../manifest/metadata';
import type { Manifests } from '../../manifest/objects';
import { databaseOf, ownEngineOf } from '../../subject/database';
import { expand } from '../../subject/names/expand';
import type { Pods } from '../../subject/pods';

/** Stands for a value that is not among the manifests. */
const FROM_ELSEWHERE = '$(UNKNOWN)';

/** The profiles are in the file with the users. */
const CLICKHOUSE_FILES = [
  '/etc/clickhouse-members/users.xml',
  '/etc/clickhouse-server/config.d/server.xml',
  '/etc/clickhouse-server/config.d/settings.xml',
];

function writtenFor(workload: Pods, manifests: Manifests, server: Container): Iterable<Assignment> {
  const settings = settingsIn(workload, manifests, server);
  const { files, values, command } = settings;
  const isOwn = server.name === ownEngineOf(workload);
  // `givenParameters` lacks MongoDB and Redis, and has only the last of Valkey's lines with one name.
  if (isOwn && server.name === 'mongodb') return [['', files.get('/etc/mongod-settings/mongod.conf') ?? '']];
  if (isOwn && ['redis', 'valkey'].includes(server.name)) return DIALECTS.valkey.read(server.args ?? [], files);
  if (isOwn && server.name === 'clickhouse') return readElements(CLICKHOUSE_FILES.map((path) => files.get(path) ?? ''));
  const given = givenParameters(workload, manifests).find(({ container }) => container.name === server.name)?.values;
  if (isOwn && given !== undefined) return given;
  // A script can override a variable, with a value that only its shell knows.
  const exported = [...command.matchAll(/\bexport (\w+)=["']?([^\s"';]*)/g)];
  return [
    ...[...values].map(([name, value = FROM_ELSEWHERE]): Assignment => [name, value]),
    ...exported.map(([, name, value]): Assignment => [name, /[$`]/.test(value) ? FROM_ELSEWHERE : value]),
    ...(given ?? []),
    ...patroniArguments(patroniAmong(settings)).map(parseOption),
  ];
}

/** A later value wins. The kubelet's references to variables are filled in, as far as the manifests have the values. */
export function assignmentsOf(workload: Pods, manifests: Manifests, server: Container): Assignment[] {
  const filledIn = (container: Container, assignments: Iterable<Assignment>): Assignment[] => {
    const { variables } = settingsIn(workload, manifests, container);
    return [...assignments].map(([name, value]) => [name, expand(value, (variable) => variables.get(variable))]);
  };
  // The container that writes Patroni's configuration gets the parameters with variables as its arguments.
  const preparing = podOf(workload).initContainers?.filter(({ env }) => env?.some(({ name }) => name === 'SETTINGS'));
  return [
    ...filledIn(server, writtenFor(workload, manifests, server)),
    ...(preparing ?? []).flatMap((container) => filledIn(container, (container.args ?? []).map(parseOption))),
  ];
}

export function ownSetup(workload: Pods, { image, env = [] }: Container): Setup {
  const hasVoters = annotationOf(workload.manifest.raw, QUORUM_ANNOTATION) !== undefined;
  return {
    isOwn: true,
    image,
    hasReplicas: workload.replicas > 1,
    hasFailover: hasVoters || patroniSettings(workload) !== undefined,
    archivesWal: databaseOf(workload)?.continuousBackups !== undefined || env.some(({ name }) => name === 'ARCHIVE'),
  };
}
