/**
 * The steps from the old sets to the new ones, and back. test/adopt types them against a real control plane.
 *
 * No step deletes a claim or a Secret with a password, and each can be repeated.
 */
import { withFailureMessage } from './exec';
import { returnSteps, type Handover, handoverSteps, ownerCheck, pauseOwner, pauseAgain, stillPaused } from './handover';
import { kubectlIn, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { inProse } from '../../base/format';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { podSpec, setSpec } from '../../manifest/workloads';
import { CannotAdopt, type Hooks, type EngineSteps } from '../engines/adopter';
import type { SecretKey } from '../release/chart-workload';
import { selectorLabels } from '../release/fields';
import { referenceTo, resourceOf } from '../release/references';
import { copyPasswordSteps } from './copy-passwords';
import type { MovedPassword } from '../translate/passwords';

/** The files of the migration. */
export const FILES = {
  back: 'back.yaml',
  images: 'images.yaml',
  trial: 'trial.yaml',
  move: 'move.yaml',
  moveBack: 'move-back.yaml',
  run: 'run.sh',
};

export interface Migration {
  readonly namespace: string;
  /** The sets, in the order in which they are replaced. */
  readonly old: readonly JsonObject[];
  readonly new: readonly JsonObject[];
  /** The file with the new objects. */
  readonly manifest: string;
  /** The new objects that replace none. */
  readonly added: readonly JsonObject[];
  /** The claims that the new sets start on. */
  readonly claims: readonly string[];
  /** The claims of old replicas, which no new pod mounts. */
  readonly unused: readonly string[];
  /** Passwords that the new servers need, and that may not exist. */
  readonly generated: readonly SecretKey[];
  readonly passwords: readonly MovedPassword[];
  readonly steps: EngineSteps;
  /** Whether the sets are updated while they run. */
  readonly isRolling: boolean;
  /** Whether the images change. */
  readonly hasTrial: boolean;
  /** The facts that the pods of trial.yaml show, beside that the new image starts. Each completes "Check". */
  readonly tried: readonly string[];
  readonly handover: Handover;
}

export function migrationSteps(migration: Migration): Step[] {
  const { handover, tried, hasTrial } = migration;
  const { forth } = migration.steps;
  const words = `Before you stop the old servers, check ${inProse(['that the new image starts', ...tried])}.`;
  const steps = [checkInputStep(migration), ownerCheck(handover), ...(forth.checks ?? [])];
  if (hasTrial) steps.push({ words, commands: [`sh ${FILES.run} ${FILES.trial}`] });
  steps.push(...pauseOwner(handover), prepareStep(migration), ...copyPasswordSteps(migration, migration.passwords));
  if (migration.isRolling) steps.push(...rollingSteps(migration, migration.manifest, migration.new));
  else steps.push(...replaceSteps(migration, forth, migration.old, migration.new, migration.manifest, FILES.move));
  if (forth.proof) steps.push(forth.proof);
  return [...steps, ...handoverSteps(handover)];
}

export function rollbackSteps(migration: Migration): Step[] {
  const { back } = migration.steps;
  const applied = migration.added.map((object) => resourceOf(referenceTo(object, migration.namespace)));
  const added = [...applied, ...(migration.steps.created ?? [])];
  const steps = [pauseAgain, ...(back.checks ?? [])];
  if (migration.isRolling) steps.push(...rollingSteps(migration, FILES.back, [...migration.old].reverse()));
  else steps.push(...replaceSteps(migration, back, migration.new, migration.old, FILES.back, FILES.moveBack));
  if (back.proof) steps.push(back.proof);
  if (added.length > 0) {
    steps.push({
      words: 'Delete the objects that only the new servers needed.',
      commands: [kubectlIn(migration, `delete ${added.join(' ')} --ignore-not-found`)],
    });
  }
  return [...steps, ...returnSteps(migration.handover, migration.hasTrial)];
}

const names = (sets: readonly JsonObject[]): string => sets.map((set) => shellWord(objectName(set))).join(' ');

/** A chart may run a single server as a Deployment. */
const isDeployment = (set: JsonObject): boolean => set.kind === 'Deployment';
const titleOf = (set: JsonObject): string =>
  `${isDeployment(set) ? 'deployment' : 'statefulset'} ${shellWord(objectName(set))}`;

function podNames(set: JsonObject): string[] {
  const spec = setSpec(set);
  const first = spec.ordinals?.start ?? 0;
  return Array.from({ length: spec.replicas ?? 1 }, (_, index) => `${objectName(set)}-${first + index}`);
}

const PULLS =
  ', and can pull the new and the old images: a rollback needs the old ones. If the official image lacks ' +
  'this patch release, the next one will do: write it into all files of the directory';

/** The input may be older than the cluster, or rendered with other values. */
function checkInputStep(migration: Migration): Step {
  const commands = migration.old.map((set) => {
    const spec = setSpec(set);
    const images = podSpec(set).containers.map((container) => container.image ?? '');
    // Without replicas in the manifest, an autoscaler may have set them.
    const [path, value] = spec.replicas === undefined ? ['', ''] : ['{.spec.replicas} ', `${spec.replicas} `];
    const get = kubectlIn(
      migration,
      `get ${titleOf(set)} -o` + ` 'jsonpath=${path}{.spec.template.spec.containers[*].image}'`,
    );
    // The rollback names the images where they can still be pulled.
    const moved = images.some((image) => image.includes('bitnami/')) ? ' | sed s/bitnamilegacy/bitnami/g' : '';
    const expected = shellWord(value + images.join(' ').replaceAll(moved ? 'bitnamilegacy' : '\0', 'bitnami'));
    return withFailureMessage(`test "$(${get}${moved})" = ${expected}`, `${objectName(set)} is not as in the input.`);
  });
  if (migration.claims.length > 0) commands.push(kubectlIn(migration, ['get', 'pvc', ...migration.claims]));
  if (migration.hasTrial) commands.push(`sh ${FILES.run} ${FILES.images} --pull`);
  return {
    words:
      `Check that the cluster has the replicas and images of the input${migration.hasTrial ? PULLS : ''}. ` +
      'Then make a backup.',
    commands,
  };
}

function prepareStep(migration: Migration): Step {
  const passwords = migration.generated.map(({ secret, key }) => {
    const get = kubectlIn(
      migration,
      `get secret ${shellWord(secret)} -o` +
        ` ${shellWord(`go-template={{if not (index .data "${key}")}}missing{{end}}`)}`,
    );
    const patch = kubectlIn(migration, `patch secret ${shellWord(secret)} --patch-file /dev/stdin`);
    return (
      `{ test "$(${get})" != missing || printf ${shellWord(`stringData: {${key}: "%s"}`)} "$(od -An -N24 -tx1` +
      ` /dev/urandom | tr -d ' \\n')" | ${patch}; }`
    );
  });
  const added = migration.generated
    .map(
      ({ secret, key }) =>
        ` Add a random ${key} to the Secret ${secret},` +
        ' unless it has one. If an operator writes that Secret, add it at the source.',
    )
    .join('');
  return {
    words:
      'Record the old objects as applied, so that `kubectl apply` replaces their fields.' + ` No pod restarts.${added}`,
    commands: [kubectlIn(migration, `apply set-last-applied --create-annotation -f ${FILES.back}`), ...passwords],
  };
}

function waitCommand(migration: Migration, set: JsonObject): string {
  const spec = setSpec(set);
  // `rollout status` refuses these strategies.
  if (['OnDelete', 'Recreate'].includes(spec.updateStrategy?.type ?? '')) {
    return kubectlIn(
      migration,
      `wait statefulset ${shellWord(objectName(set))}` +
        ` '--for=jsonpath={.status.availableReplicas}=${podNames(set).length}' --timeout=1h`,
    );
  }
  return kubectlIn(migration, `rollout status ${titleOf(set)}`);
}

function rollingSteps(migration: Migration, file: string, sets: readonly JsonObject[]): Step[] {
  const isBack = file === FILES.back;
  const paused = isBack ? [] : stillPaused(migration.handover);
  const apply = kubectlIn(migration, `apply -f ${file}`);
  if (!migration.hasTrial && migration.passwords.length > 0) {
    const waits = sets.flatMap((set) => [
      ...(isBack ? unblockCommands(migration, set) : []),
      waitCommand(migration, set),
    ]);
    const words = 'Apply the objects. The pods that have a password in a variable restart, as in any update.';
    return [{ words, commands: [...paused, apply, ...waits] }];
  }
  if (!migration.hasTrial) {
    const templates = (command: string): string => `$(${command} -o 'jsonpath={..spec.template}')`;
    const live = templates(kubectlIn(migration, `get -f ${file} --ignore-not-found`));
    const restarts =
      'The pods would restart: their template is not the template in the input, or the cdk8s app has changed it.';
    return [
      {
        words: 'Apply the objects. No pod restarts: the step ends at once if a pod template would change.',
        commands: [
          ...paused,
          `live=${live}`,
          withFailureMessage(`test "${templates(`${apply} --dry-run=server`)}" = "$live"`, restarts),
          apply,
        ],
      },
    ];
  }
  const order = sets.length > 1 ? ' One StatefulSet follows the other, so that only one server is down at a time.' : '';
  return [
    {
      words:
        'Apply the objects. The pods are replaced one by one, and a single server is away until it is ' +
        `ready again.${order}`,
      commands: [
        ...paused,
        ...sets.flatMap((set, index) => [
          index === sets.length - 1 ? apply : `${apply} -l ${shellWord(selectorWithout(sets.slice(index + 1), sets))}`,
          ...(isBack ? unblockCommands(migration, set) : []),
          waitCommand(migration, set),
        ]),
      ],
    },
  ];
}

/** A selector for all objects but the objects of some sets. Both manifests give a set the labels of its selector. */
function selectorWithout(later: readonly JsonObject[], sets: readonly JsonObject[]): string {
  const valuesOf = (some: readonly JsonObject[], key: string): string[] =>
    some.map((set) => selectorLabels(set)[key] ?? '');
  const key = Object.keys(selectorLabels(later[0])).find(
    (each) => new Set(valuesOf(sets, each)).size === sets.length && !valuesOf(later, each).includes(''),
  );
  if (key !== undefined) return `${key} notin (${valuesOf(later, key).join()})`;
  throw new CannotAdopt(
    `no label of their selectors tells ${inProse(sets.map(objectName))} apart, so the steps cannot ` +
      'replace one after the other. Deploy a StatefulDatabase under another name, and copy the data',
  );
}

/**
 * After a revert, the controller waits for ever for a pod of the new template that is not ready:
 * kubernetes/kubernetes#67250.
 */
function unblockCommands(migration: Migration, set: JsonObject): string[] {
  const field = (path: string): string => `$(${kubectlIn(migration, `get ${titleOf(set)} -o 'jsonpath={${path}}'`)})`;
  const selector =
    '"statefulset.kubernetes.io/pod-name in' + ` (${podNames(set).join()}),controller-revision-hash!=$revision"`;
  const states =
    '\'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status}' + ' {.metadata.name}{"\\n"}{end}\'';
  return [
    kubectlIn(
      migration,
      `wait ${titleOf(set)}` + ` "--for=jsonpath={.status.observedGeneration}=${field('.metadata.generation')}"`,
    ),
    `revision=${field('.status.updateRevision')}`,
    `stuck=$(${kubectlIn(migration, `get pod -l ${selector} -o ${states}`)} | sed '/^True/d; s/.* //')`,
    '{ test -z "$stuck" || echo "$stuck" | xargs' +
      ` ${kubectlIn(migration, 'delete pod --ignore-not-found --wait=false')}; }`,
  ];
}

function replaceSteps(
  migration: Migration,
  direction: Hooks,
  from: readonly JsonObject[],
  to: readonly JsonObject[],
  file: string,
  moveFile: string,
): Step[] {
  const pods = [...new Set([...migration.old, ...migration.new].flatMap(podNames))];
  const gone = (seconds: number): string =>
    kubectlIn(migration, `wait pod ${pods.map(shellWord).join(' ')} --for=delete --timeout=${seconds}s`);
  const deployments = migration.old.filter(isDeployment);
  const sets = [
    ...new Map([...from, ...to].filter((set) => !isDeployment(set)).map((set) => [objectName(set), set])).values(),
  ];
  // A replica that has never started has no claim.
  const claims =
    [...migration.claims, ...migration.unused].map(shellWord).join(' ') +
    (migration.unused.length > 0 ? ' --ignore-not-found' : '');
  const owners = kubectlIn(migration, `get pvc ${claims} -o 'jsonpath={..ownerReferences[*].kind}'`);
  const deleting = from.filter((set) => setSpec(set).persistentVolumeClaimRetentionPolicy !== undefined);
  const retain = '\'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"}}}\'';
  const steps: Step[] = [];
  if (deleting.length > 0) {
    steps.push({
      words: 'Keep the PVCs when their StatefulSet is deleted. The controller then removes itself as their owner.',
      commands: [
        kubectlIn(migration, `patch statefulset ${names(deleting)} -p ${retain}`),
        `until test -z "$(${owners})"; do sleep 1; done`,
      ],
    });
  }
  steps.push({
    words: 'Stop the servers, and delete their StatefulSets. The PVCs stay: the step ends at once if one has an owner.',
    writes: 'stop',
    commands: [
      ...(file === FILES.back ? [] : stillPaused(migration.handover)),
      `owners=$(${owners})`,
      withFailureMessage('test -z "$owners"', 'A PVC has an owner.'),
      ...(direction.beforeStop ?? []),
      kubectlIn(migration, `delete statefulset ${names(sets)} --ignore-not-found`),
      // The names of its pods are not known, so the Deployment itself has to wait for them.
      ...deployments.map((deployment) =>
        kubectlIn(migration, `delete ${titleOf(deployment)} --ignore-not-found` + ' --cascade=foreground'),
      ),
      ...(direction.whileStopping ?? []),
      gone(600),
    ],
  });
  if (direction.move) steps.push({ words: direction.move.words, commands: [gone(0), `sh ${FILES.run} ${moveFile}`] });
  return [...steps, ...startSteps(migration, direction, to, file)];
}

function startSteps(migration: Migration, { afterStart }: Hooks, sets: readonly JsonObject[], file: string): Step[] {
  const isSingle = sets.flatMap(podNames).length === 1;
  const resumption = isSingle ? 'can write when the server is ready' : 'may have to wait until all of them run';
  const words = `Start the servers on the same PVCs. Clients ${resumption}.`;
  const apply = kubectlIn(migration, `apply -f ${file}`);
  const waits = sets.map((set) => waitCommand(migration, set));
  if (afterStart === undefined) return [{ words, writes: 'resume', commands: [apply, ...waits] }];
  return [
    { words, writes: 'resume', commands: [apply] },
    ...afterStart,
    { words: 'Wait until all servers are ready.', commands: waits },
  ];
}
