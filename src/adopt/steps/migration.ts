/**
 * The steps from the old sets to the new ones, and back. test/adopt types them against a real control plane.
 *
 * No step deletes a claim or a Secret with a password, and each can be repeated.
 */
import { orSay } from './exec';
import { givingBack, type Handover, lettingGo, ownerCheck, pause, pauseAgain, stillPaused } from './handover';
import { kubectlIn, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { inProse } from '../../base/format';
import type { JsonObject } from '../../manifest/objects';
import { list, number, numberIf, object, podOf, text } from '../../manifest/values';
import { CannotAdopt, type Hooks, type EngineSteps } from '../engines/adopter';
import type { SecretKey } from '../release/chart-workload';
import { referenceTo, resourceOf } from '../release/references';
import { nameOf } from '../translate/workload';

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
  readonly steps: EngineSteps;
  /** Whether the sets are updated while they run. */
  readonly isRolling: boolean;
  /** Whether the images change. */
  readonly hasTrial: boolean;
  /** What the pods of trial.yaml show, beside that the new image runs. Each completes "Try". */
  readonly tried: readonly string[];
  readonly handover: Handover;
}

export function migrationSteps(migration: Migration): Step[] {
  const {
    steps: { forth },
    handover,
    tried,
    hasTrial,
  } = migration;
  const words = `While the old servers run, try ${inProse(['that the new image runs', ...tried])}.`;
  return [
    identity(migration),
    ownerCheck(handover),
    ...(forth.checks ?? []),
    ...(hasTrial ? [{ words, commands: [`sh ${FILES.run} ${FILES.trial}`] }] : []),
    ...pause(handover),
    preparation(migration),
    ...(migration.isRolling
      ? rolling(migration, migration.manifest, migration.new)
      : replacing(migration, forth, migration.old, migration.new, migration.manifest, FILES.move)),
    ...(forth.proof ? [forth.proof] : []),
    ...lettingGo(handover),
  ];
}

export function rollbackSteps(migration: Migration): Step[] {
  const { back } = migration.steps;
  const added = migration.added.map((each) => resourceOf(referenceTo(each, migration.namespace)));
  return [
    pauseAgain,
    ...(back.checks ?? []),
    ...(migration.isRolling
      ? rolling(migration, FILES.back, [...migration.old].reverse())
      : replacing(migration, back, migration.new, migration.old, FILES.back, FILES.moveBack)),
    ...(back.proof ? [back.proof] : []),
    ...(added.length === 0
      ? []
      : [
          {
            words: 'Delete the objects that only the new servers needed.',
            commands: [kubectlIn(migration, `delete ${added.join(' ')} --ignore-not-found`)],
          },
        ]),
    ...givingBack(migration.handover, migration.hasTrial),
  ];
}

const names = (sets: readonly JsonObject[]): string => sets.map((set) => shellWord(nameOf(set))).join(' ');

/** A chart may run a single server as a Deployment. */
const isDeployment = (set: JsonObject): boolean => set.kind === 'Deployment';
const titleOf = (set: JsonObject): string =>
  `${isDeployment(set) ? 'deployment' : 'statefulset'} ${shellWord(nameOf(set))}`;

function podsOf(set: JsonObject): string[] {
  const spec = object(set, 'spec');
  const first = number(object(spec, 'ordinals'), 'start');
  return Array.from({ length: numberIf(spec, 'replicas') ?? 1 }, (_, index) => `${nameOf(set)}-${first + index}`);
}

const PULLS =
  ', and can pull the new and the old images: a rollback needs the old ones. If the official image lacks ' +
  'this patch release, the next one will do: write it into all files of the folder';

/** The input may be older than the cluster, or rendered with other values. */
function identity(migration: Migration): Step {
  const same = migration.old.map((set) => {
    const spec = object(set, 'spec');
    const images = list(podOf(set), 'containers').map((each) => text(each, 'image'));
    // Without replicas in the manifest, an autoscaler may have set them.
    const [path, value] = spec.replicas === undefined ? ['', ''] : ['{.spec.replicas} ', `${spec.replicas} `];
    const get = kubectlIn(
      migration,
      `get ${titleOf(set)} -o` + ` 'jsonpath=${path}{.spec.template.spec.containers[*].image}'`,
    );
    // The rollback names the images where they can still be pulled.
    const moved = images.some((each) => each.includes('bitnami/')) ? ' | sed s/bitnamilegacy/bitnami/g' : '';
    const expected = shellWord(value + images.join(' ').replaceAll(moved ? 'bitnamilegacy' : '\0', 'bitnami'));
    return orSay(`test "$(${get}${moved})" = ${expected}`, `${nameOf(set)} is not as in the input.`);
  });
  return {
    words:
      `Check that the cluster has the replicas and images of the input${migration.hasTrial ? PULLS : ''}. ` +
      'Then make a backup.',
    commands: [
      ...same,
      ...(migration.claims.length === 0
        ? []
        : [kubectlIn(migration, `get pvc ${migration.claims.map(shellWord).join(' ')}`)]),
      ...(migration.hasTrial ? [`sh ${FILES.run} ${FILES.images} --pull`] : []),
    ],
  };
}

function preparation(migration: Migration): Step {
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

function ready(migration: Migration, set: JsonObject): string {
  const spec = object(set, 'spec');
  // `rollout status` refuses this strategy.
  return object(spec, 'updateStrategy').type === 'OnDelete'
    ? kubectlIn(
        migration,
        `wait statefulset ${shellWord(nameOf(set))}` +
          ` '--for=jsonpath={.status.availableReplicas}=${podsOf(set).length}' --timeout=1h`,
      )
    : kubectlIn(migration, `rollout status ${titleOf(set)}`);
}

function rolling(migration: Migration, file: string, sets: readonly JsonObject[]): Step[] {
  const isBack = file === FILES.back;
  const paused = isBack ? [] : stillPaused(migration.handover);
  const apply = kubectlIn(migration, `apply -f ${file}`);
  if (!migration.hasTrial) {
    const templates = (command: string): string => `$(${command} -o 'jsonpath={..spec.template}')`;
    const live = templates(kubectlIn(migration, `get -f ${file} --ignore-not-found`));
    const restarts = 'The pods would restart: their template is not that of the input, or the program has changed it.';
    return [
      {
        words: 'Apply the objects. No pod restarts: the step ends at once if a pod template would change.',
        commands: [
          ...paused,
          `live=${live}`,
          orSay(`test "${templates(`${apply} --dry-run=server`)}" = "$live"`, restarts),
          apply,
        ],
      },
    ];
  }
  const order = sets.length > 1 ? ' One set follows the other, so that only one server is down at a time.' : '';
  return [
    {
      words:
        'Apply the objects. The pods are replaced one by one, and a single server is away until it is ' +
        `ready again.${order}`,
      commands: [
        ...paused,
        ...sets.flatMap((set, index) => [
          index === sets.length - 1 ? apply : `${apply} -l ${shellWord(allBut(sets.slice(index + 1), sets))}`,
          ...(isBack ? unblock(migration, set) : []),
          ready(migration, set),
        ]),
      ],
    },
  ];
}

export const selectorOf = (set: JsonObject): JsonObject =>
  object(object(object(set, 'spec'), 'selector'), 'matchLabels');

/** A selector for all objects but those of some sets. Both manifests give a set the labels of its selector. */
function allBut(later: readonly JsonObject[], sets: readonly JsonObject[]): string {
  const valuesOf = (some: readonly JsonObject[], key: string): string[] =>
    some.map((set) => text(selectorOf(set), key));
  const key = Object.keys(selectorOf(later[0])).find(
    (each) => new Set(valuesOf(sets, each)).size === sets.length && !valuesOf(later, each).includes(''),
  );
  if (key !== undefined) return `${key} notin (${valuesOf(later, key).join()})`;
  throw new CannotAdopt(
    `no label of their selectors tells ${inProse(sets.map(nameOf))} apart, so the steps cannot ` +
      'replace one after the other. Deploy a StatefulDatabase under another name, and copy the data',
  );
}

/**
 * After a revert, the controller waits for ever for a pod of the new template that is not ready:
 * kubernetes/kubernetes#67250.
 */
function unblock(migration: Migration, set: JsonObject): string[] {
  const field = (path: string): string => `$(${kubectlIn(migration, `get ${titleOf(set)} -o 'jsonpath={${path}}'`)})`;
  const selector =
    '"statefulset.kubernetes.io/pod-name in' + ` (${podsOf(set).join()}),controller-revision-hash!=$revision"`;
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

function replacing(
  migration: Migration,
  direction: Hooks,
  from: readonly JsonObject[],
  to: readonly JsonObject[],
  file: string,
  moveFile: string,
): Step[] {
  const pods = [...new Set([...migration.old, ...migration.new].flatMap(podsOf))];
  const gone = (seconds: number): string =>
    kubectlIn(migration, `wait pod ${pods.map(shellWord).join(' ')} --for=delete --timeout=${seconds}s`);
  const deployments = migration.old.filter(isDeployment);
  const sets = [
    ...new Map([...from, ...to].filter((set) => !isDeployment(set)).map((set) => [nameOf(set), set])).values(),
  ];
  // A replica that has never started has no claim.
  const claims =
    [...migration.claims, ...migration.unused].map(shellWord).join(' ') +
    (migration.unused.length > 0 ? ' --ignore-not-found' : '');
  const owners = kubectlIn(migration, `get pvc ${claims} -o 'jsonpath={..ownerReferences[*].kind}'`);
  const deleting = from.filter((set) => object(set, 'spec').persistentVolumeClaimRetentionPolicy !== undefined);
  const retain = '\'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain","whenScaled":"Retain"}}}\'';
  return [
    ...(deleting.length === 0
      ? []
      : [
          {
            words: 'Keep the claims when their set is deleted. The controller then removes itself as their owner.',
            commands: [
              kubectlIn(migration, `patch statefulset ${names(deleting)} -p ${retain}`),
              `until test -z "$(${owners})"; do sleep 1; done`,
            ],
          },
        ]),
    {
      words: 'Stop the servers, and delete their sets. The claims stay: the step ends at once if one has an owner.',
      writes: 'stop',
      commands: [
        ...(file === FILES.back ? [] : stillPaused(migration.handover)),
        `owners=$(${owners})`,
        orSay('test -z "$owners"', 'A claim has an owner.'),
        ...(direction.beforeStop ?? []),
        kubectlIn(migration, `delete statefulset ${names(sets)} --ignore-not-found`),
        // The names of its pods are not known, so the Deployment itself has to wait for them.
        ...deployments.map((each) =>
          kubectlIn(migration, `delete ${titleOf(each)} --ignore-not-found` + ' --cascade=foreground'),
        ),
        ...(direction.whileStopping ?? []),
        gone(600),
      ],
    },
    ...(direction.move ? [{ words: direction.move.words, commands: [gone(0), `sh ${FILES.run} ${moveFile}`] }] : []),
    {
      words: 'Start the servers on the same claims. Clients can write as soon as the first is ready.',
      writes: 'resume',
      commands: [
        kubectlIn(migration, `apply -f ${file}`),
        ...(direction.afterStart ? [] : to.map((set) => ready(migration, set))),
      ],
    },
    ...(direction.afterStart
      ? [
          ...direction.afterStart,
          { words: 'Wait until all servers are ready.', commands: to.map((set) => ready(migration, set)) },
        ]
      : []),
  ];
}
