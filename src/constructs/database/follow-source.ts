/** Connects a follower with the database that it follows. That changes no pod of their servers. */
import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { DatabaseParts } from './parts';
import { formatAssignments } from '../../manifest/assignments';
import { FOLLOWS_ANNOTATION } from '../../manifest/follows';
import { copiesSecretName, loginsOf } from '../accounts/declarations';
import { admitTo } from '../pod-parts/admitted';
import { podsRule } from '../pod-parts/peer';
import { asBuiltIn } from '../toolkit/base/built-in-engine';
import { refuse } from '../validation/refuse';

/** @param partsOf undefined for a construct that is no StatefulDatabase */
export function followSource(
  follower: DatabaseParts,
  partsOf: (database: IConstruct) => DatabaseParts | undefined,
): void {
  const { scope, props, workload } = follower.servers;
  if (props.follows?._backups) return;
  if (props.follows === undefined) {
    if (props.takeover) workload.metadata.addAnnotation(FOLLOWS_ANNOTATION, `takeover=${props.takeover}`);
    return;
  }
  const source =
    partsOf(props.follows._database!) ??
    refuse(
      scope,
      'Source.database has no StatefulDatabase',
      'only that can be followed',
      'Pass the construct of the source',
    );
  requireSameKind(follower, source);
  const { engine, request, workload: set } = source.servers;
  const isApart = set.metadata.namespace !== workload.metadata.namespace;
  asBuiltIn(engine)!.addFollowerScripts!(set);
  const namespace = isApart ? set.metadata.namespace : undefined;
  const facts = { database: set.name, namespace, plain: request.tls ? undefined : 'yes' };
  workload.metadata.addAnnotation(FOLLOWS_ANNOTATION, formatAssignments(facts));

  // In a takeover, each asks the other.
  admit(source, follower);
  admit(follower, source);
  const passwords = copiesSecretName(source.accounts);
  follower.accounts.followedSecret = isApart
    ? source.accounts.sharePasswords(passwords, ApiObject.of(workload))
    : passwords;
  workload.node.addValidation({ validate: () => requireSameRoles(follower, source) });
}

function admit({ pods, servers }: DatabaseParts, { servers: { workload: other } }: DatabaseParts): void {
  const [{ port }] = servers.engine.clientServices(servers.request);
  admitTo(ApiObject.of(servers.workload), () =>
    podsRule({ matchLabels: other.matchLabels }, other.metadata.namespace, [port]),
  );
  pods.egress?.allowServers(other);
}

/** The major version, and the system, whose C library decides the order of text in indexes. */
const systemOf = ({ servers: { engine } }: DatabaseParts): string => engine.image.replace(/^.*:(\d+)[\d.]*/, '$1');

function requireSameKind(follower: DatabaseParts, source: DatabaseParts): void {
  const { scope, workload } = follower.servers;
  const { engine, workload: set } = source.servers;
  if (!asBuiltIn(engine)?.addFollowerScripts) {
    refuse(
      scope,
      `the source ${set.name} is no PostgreSQL with failover`,
      'only that can be followed',
      'To copy its data once, write initialData',
    );
  }
  if (systemOf(follower) !== systemOf(source)) {
    const wrong = `the follower has the version ${systemOf(follower)}, and its source ${systemOf(source)}`;
    refuse(scope, wrong, 'a follower has the very files of its source', 'Give both the same engine');
  }
  const [own, needed] = [follower, source].map(({ servers }) => asBuiltIn(servers.engine)!.standbyLimits!);
  const low = Object.keys(needed).find((name) => own[name] < needed[name]);
  if (low !== undefined) {
    const wrong = `the follower has a ${low} of ${own[low]}, and its source ${needed[low]}`;
    refuse(scope, wrong, 'its replay would pause', `Write ${low}: '${needed[low]}' in the parameters of its engine`);
  }
  if ((set.metadata.namespace === undefined) !== (workload.metadata.namespace === undefined)) {
    refuse(
      scope,
      'only one of the follower and its source has a namespace',
      'they could not find each other',
      'Give both charts a namespace',
    );
  }
  if (follower.accounts.credentials!.isGenerated !== source.accounts.credentials!.isGenerated) {
    const why = 'a follower has the passwords of its source';
    refuse(
      scope,
      'only one of the follower and its source has credentials',
      why,
      'Give both a Secret with the same passwords, or neither',
    );
  }
}

function requireSameRoles(follower: DatabaseParts, source: DatabaseParts): string[] {
  const [wanted, present] = [follower, source].map(({ accounts }) => [
    ...accounts.databases.map(({ name }) => `the database '${name}'`),
    ...loginsOf(accounts).map(({ user }) => `the login '${user}'`),
  ]);
  const missing = wanted.find((each) => !present.includes(each));
  if (missing === undefined) return [];
  const wrong = `the follower declares ${missing}, and its source does not`;
  return refuse(
    follower.servers.scope,
    wrong,
    'a follower takes no writes, so it cannot create it',
    'Declare it for both',
  );
}
