/** A running Kafka gets passwords, or loses them. Only a new cluster creates its administrator by itself. */
import { addsServers, fullStop, MERGE, stepsWithoutMixing } from './own-members';
import { kubectlIn } from '../../../advice/kubectl';
import type { Container, SecretKeySelector } from '../../../manifest/api/types';
import type { Subject } from '../../../subject';
import type { Edit } from '../../changes/own-database';
import { mixesRevisions } from '../../changes/set-change';
import { command, recipe } from '../../recipes/steps';
import type { Detail } from '../../report';
import { breaks, detail, podNames } from '../details';
import { ruleFor } from '../rule';

/** The variables of our server, also of a release that wrote no annotations. Undefined for any other server. */
function variablesOf({ manifest }: Subject): Container['env'] {
  const { env } = manifest.object.spec.template.spec.containers.find(({ name }) => name === 'kafka') ?? {};
  return ['CLUSTER_ID', 'CONTROLLERS'].every((wanted) => env?.some(({ name }) => name === wanted)) ? env : undefined;
}

const passwordOf = (set: Subject): SecretKeySelector | undefined =>
  variablesOf(set)?.find(({ name }) => name === 'PASSWORD')?.valueFrom?.secretKeyRef;

export const switchesKafkaPasswords = ({ before, after }: Edit): boolean =>
  [before, after].every(variablesOf) && (passwordOf(before) === undefined) !== (passwordOf(after) === undefined);

/** It reads the password from stdin, because arguments show in the process list. */
const CREATE_ADMINISTRATOR = String.raw`{ printf SCRAM-SHA-512=password=; sed 's/\\/\\\\/g'; } | KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-configs.sh --bootstrap-server "$POD_HOST:9092" --command-config /tmp/admin.properties --alter --entity-type users --entity-name admin --add-config-file /dev/stdin`;

function stepsToClose(change: Edit, { name = '', key }: SecretKeySelector): Detail {
  const { before, after } = change;
  if (before.replicas === 0)
    return detail('or', 'start the servers without passwords first. `plan` then has the steps');
  if (addsServers(change)) return { ...stepsWithoutMixing(change), label: 'or' };
  if (after.replicas === 0) return detail('or', 'keep the servers running in this merge. `plan` then has the steps');
  const pods = podNames(after);
  const run = (...words: string[]): string => kubectlIn(after, words);
  const create = run('create', 'secret', 'generic', name, `--from-file=${key}=/dev/stdin`);
  const read = run('get', 'secret', name, '-o', `go-template={{index .data "${key}" | base64decode}}`);
  return recipe('or', [
    {
      words:
        'give each application a login with addDatabase and connect. Topics without its prefix need ACLs from admin',
    },
    { words: 'create a password unless there is one, and the administrator on the running servers:' },
    command(`${run('get', 'secret', name)} || head -c 16 /dev/urandom | od -An -tx1 | tr -d ' \\n' | ${create}`),
    command(`${read} | ${run('exec', '-i', pods[0], '-c', 'kafka', '--', 'sh', '-c', CREATE_ADMINISTRATOR)}`),
    MERGE,
    fullStop(after),
  ]);
}

export const kafkaPasswords = ruleFor(['updated'], (change) => {
  if (!switchesKafkaPasswords(change)) return undefined;
  const password = passwordOf(change.after);
  if (password === undefined) {
    return breaks('accounts', [
      detail('login', 'Kafka asks nobody for a password any more, and clients that send one are refused'),
      ...(mixesRevisions(change) ? [stepsWithoutMixing(change)] : []),
    ]);
  }
  return breaks('accounts', [
    detail('login', 'Kafka gets passwords, which its running clients lack. Its first new server refuses to start'),
    detail('instead', 'keep it open: write authentication: false in the options of the engine, and no credentials'),
    stepsToClose(change, password),
  ]);
});
