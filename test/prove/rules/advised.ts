import { guardsText } from '../../../src/report/guards-text';
import { parse, parseAllDocuments, stringify } from 'yaml';
import { IF_RUNNING } from '../../../src/prove/rules/running-set';

type Fields = { [name: string]: any };

/** The objects of a broken manifest, and the parts of the set that advice is about. */
interface Parts {
  readonly objects: Fields[];
  readonly set: Fields;
  readonly spec: Fields;
  readonly pod: Fields;
  readonly container: Fields;
  /** The message of the finding, for names that the advice does not repeat. */
  readonly message: string;
}

/** The YAML value at the start of the text: up to its closing brace, or one word. */
function valueAt(text: string): any {
  if (!'[{'.includes(text[0])) return parse(/^[^\s,;]*[^\s,;:]/.exec(text)![0]);
  let depth = 0;
  let end = 0;
  do depth += '[{'.includes(text[end]) ? 1 : ']}'.includes(text[end]) ? -1 : 0;
  while (end++ < text.length && depth > 0);
  return parse(text.slice(0, end));
}

/** Both lists. Items of the second replace items of the first that have the same value in `field`. */
const merged = (list: readonly Fields[] = [], by: readonly Fields[], field = 'name'): Fields[] => [
  ...list.filter((each) => !by.some((other) => other[field] === each[field])),
  ...by,
];

const named = ({ objects }: Parts, kind: string): Fields => objects.find((object) => object.kind === kind)!;
const renamed = (value: unknown, from: string, to: string): any =>
  JSON.parse(JSON.stringify(value).replaceAll(from, to));

/** Applies advice such as `write FIELD: VALUE`. */
const FIELDS: { readonly [field: string]: (parts: Parts, value: any) => void } = {
  ...Object.fromEntries(
    [
      'affinity',
      'dnsPolicy',
      'terminationGracePeriodSeconds',
      'serviceAccountName',
      'enableServiceLinks',
      'nodeSelector',
    ].map((field) => [
      field,
      ({ pod }: Parts, value: unknown) => {
        pod[field] = value;
      },
    ]),
  ),
  ...Object.fromEntries(
    ['resources', 'readinessProbe', 'livenessProbe', 'image'].map((field) => [
      field,
      ({ container }: Parts, value: unknown) => {
        container[field] = value;
      },
    ]),
  ),
  ...Object.fromEntries(
    ['env', 'volumeMounts'].map((field) => [
      field,
      ({ container }: Parts, value: Fields[]) => {
        container[field] = merged(container[field], value);
      },
    ]),
  ),
  'volumes': ({ pod }, value) => {
    pod.volumes = merged(pod.volumes, value);
  },
  'defaultMode': ({ pod }, value) => {
    pod.volumes.find(({ secret }: Fields) => secret).secret.defaultMode = Number.parseInt(String(value), 8);
  },
  'timeoutSeconds': ({ container }, value) => {
    container.readinessProbe.timeoutSeconds = value;
  },
  'updateMode': (parts, value) => {
    named(parts, 'VerticalPodAutoscaler').spec.updatePolicy.updateMode = value;
  },
  'resources.limits.memory': ({ container }, value) => {
    container.resources.limits.memory = value;
  },
  'replicas': ({ spec }, value) => {
    spec.replicas = value;
  },
  'serviceName': ({ spec }, value) => {
    spec.serviceName = value;
  },
  'clusterIP': (parts, value) => {
    named(parts, 'Service').spec.clusterIP = value;
  },
  'revisionHistoryLimit': ({ spec }, value) => {
    spec.revisionHistoryLimit = value;
  },
  'volumeClaimTemplates': ({ spec }, value) => {
    spec.volumeClaimTemplates = value;
  },
  'partition': ({ spec }, value) => {
    spec.updateStrategy.rollingUpdate.partition = value;
  },
  'securityContext': ({ pod }, value) => {
    pod.securityContext = { ...pod.securityContext, ...value };
  },
  'storageClassName': ({ spec }, value) => {
    for (const template of spec.volumeClaimTemplates) template.spec.storageClassName = value;
  },
  'selector': (parts, value) => {
    named(parts, 'Service').spec.selector = value;
  },
  'valueFrom': ({ container, message }, value) => {
    const name = message.split(' ')[0];
    container.env = merged(container.env, [{ name, valueFrom: value }]);
  },
  'resources.requests.memory': ({ container }, value) => {
    Object.assign(container.resources.requests, { memory: value });
  },
};

/** Advice that is more than a field and a value. */
const SPECIAL_ADVICE: readonly (readonly [advice: RegExp, does: (parts: Parts, found: RegExpExecArray) => void])[] = [
  [
    /explain guards/,
    ({ objects }) => objects.push(...parseAllDocuments(guardsText()).flatMap((document) => document.toJS() ?? [])),
  ],
  [
    /^(?:call|write) (\w\S*) in the place of (\S+)/,
    ({ spec }, [, successor, program]) => {
      spec.template = renamed(spec.template, program, successor);
    },
  ],
  [
    /^(?:write serviceName: (\S+), and |.*, or add |add )(?=\{apiVersion)/,
    ({ objects, spec }, { 0: start, 1: name, input }) => {
      if (name !== undefined) spec.serviceName = name;
      objects.push(valueAt(input.slice(start.length)));
    },
  ],
  [
    /give each pod one of its own, whose name the others use: /,
    ({ objects, set, spec }, { 0: start, index, input }) => {
      const first = valueAt(input.slice(index + start.length));
      for (let ordinal = 0; ordinal < spec.replicas; ordinal++)
        objects.push(renamed(first, `${set.metadata.name}-0`, `${set.metadata.name}-${ordinal}`));
      spec.template = renamed(spec.template, `.${spec.serviceName}:`, ':');
    },
  ],
  [
    /write annotations: (.*) in the (StatefulSet|pod template)/,
    ({ set, spec }, [, value, where]) => {
      (where === 'StatefulSet' ? set : spec.template).metadata.annotations = valueAt(value);
    },
  ],
  [
    /^leave (runAsUser and fsGroup) out/,
    ({ pod }, [, fields]) => {
      for (const field of fields.split(' and ')) delete pod.securityContext[field];
    },
  ],
  [
    /^leave (\S+) out of the selectors/,
    ({ spec }, [, label]) => {
      delete spec.selector.matchLabels[label];
    },
  ],
  [
    /^write (\S+) instead of (\S+) in Job/,
    (parts, [, hook, old]) => {
      Object.assign(named(parts, 'Job'), renamed(named(parts, 'Job'), old, hook));
    },
  ],
  [
    /encode it with printf/,
    (parts) => {
      const { data } = named(parts, 'Secret');
      for (const key of Object.keys(data)) data[key] = btoa(atob(data[key]).trimEnd());
    },
  ],
  [
    /^mount an emptyDir at ([^\s,]+)(?:, and copy the files of volume (\S+) into it)?/,
    ({ pod, container }, [, mountPath, from]) => {
      pod.volumes = merged(pod.volumes, [{ name: 'scratch', emptyDir: {} }]);
      container.volumeMounts = merged(container.volumeMounts, [{ name: 'scratch', mountPath }], 'mountPath');
      if (from === undefined) return;
      const volumeMounts = [
        { name: from, mountPath: '/given' },
        { name: 'scratch', mountPath },
      ];
      pod.initContainers = [
        { name: 'copy', image: container.image, command: ['cp', '-RL', '/given/.', mountPath], volumeMounts },
      ];
    },
  ],
  [
    /^listen on all addresses: (\w+) (.*)/,
    ({ container }, [, option, addresses]) => {
      container.args = [`--${option}`, ...addresses.split(' ')];
    },
  ],
  [
    /^write maxUnavailable: 1 instead of minAvailable/,
    (parts) => {
      const { spec } = named(parts, 'PodDisruptionBudget');
      delete spec.minAvailable;
      spec.maxUnavailable = 1;
    },
  ],
  [
    /^leave (\S+) out of the volumeClaimTemplate/,
    ({ spec }, [, label]) => {
      for (const { metadata } of spec.volumeClaimTemplates) delete metadata.labels[label];
    },
  ],
  [
    /^give each volumeClaimTemplate a name/,
    ({ spec, container }) => {
      spec.volumeClaimTemplates.forEach(({ metadata }: Fields, index: number) => {
        metadata.name = `data-${index}`;
      });
      container.volumeMounts = spec.volumeClaimTemplates.map(({ metadata }: Fields, index: number) => ({
        name: metadata.name,
        mountPath: `/data/${index}`,
      }));
    },
  ],
  [
    /^write one of its keys \((\w+)/,
    ({ set, message }, [, key]) => {
      Object.assign(set, renamed(set, `"key":"${/no key (\w+)/.exec(message)![1]}"`, `"key":"${key}"`));
    },
  ],
  [
    /^choose a name of at most (\d+)/,
    ({ set }, [, most]) => {
      set.metadata.name = set.metadata.name.slice(0, Number(most));
    },
  ],
  [
    /^write (\S+) for (\S+), and so on/,
    ({ set }, [, whole, short]) => {
      const service = whole.slice(short.length);
      set.spec.template.spec = JSON.parse(
        JSON.stringify(set.spec.template.spec).replace(
          new RegExp(`\\b${short.replace(/\d+$/, '')}\\d+\\b`, 'g'),
          `$&${service}`,
        ),
      );
    },
  ],
  [
    /^leave it out, or turn the gate on/,
    ({ spec, message }) => {
      delete spec.updateStrategy.rollingUpdate[/drops (\w+)/.exec(message)![1]];
    },
  ],
  [
    /^leave it out, or rename one of the two/,
    ({ pod, message }) => {
      pod.volumes = pod.volumes.filter(({ name }: Fields) => name !== /volume (\S+)/.exec(message)![1]);
    },
  ],
  [
    /^write securityContext: .* in the pod and securityContext: (?=\{)/,
    ({ pod, container }, { 0: start, input }) => {
      pod.securityContext = valueAt(input.slice('write securityContext: '.length));
      container.securityContext = valueAt(input.slice(start.length));
    },
  ],
  [
    /^raise requests\.memory to (\S+)/,
    (parts, [, amount]) => {
      named(parts, 'ResourceQuota').spec.hard['requests.memory'] = amount;
    },
  ],
  [
    /^write a startupProbe with the same check, periodSeconds: (\d+) and failureThreshold: (\d+)/,
    ({ container }, [, periodSeconds, failureThreshold]) => {
      container.startupProbe = {
        ...container.livenessProbe,
        periodSeconds: Number(periodSeconds),
        failureThreshold: Number(failureThreshold),
      };
    },
  ],
  [
    /^run (chmod \S+ \S+) in the script/,
    ({ container }, [, command]) => {
      container.command.push(container.command.pop().replace('exec ', `${command}; exec `));
    },
  ],
  [
    /^leave replicas out/,
    ({ spec }) => {
      delete spec.replicas;
    },
  ],
  [
    /^move it to volumeClaimTemplates/,
    ({ objects, spec, pod }) => {
      const shared = pod.volumes.find(({ persistentVolumeClaim }: Fields) => persistentVolumeClaim !== undefined);
      const claim = objects.find(({ kind }) => kind === 'PersistentVolumeClaim')!;
      spec.volumeClaimTemplates = [{ metadata: { name: shared.name }, spec: claim.spec }];
      pod.volumes = pod.volumes.filter((volume: Fields) => volume !== shared);
    },
  ],
  [
    /^move (\S+) above (\S+)/,
    ({ container }, [, moved, below]) => {
      const variable = container.env.find(({ name }: Fields) => name === moved);
      const others = container.env.filter((other: Fields) => other !== variable);
      container.env = others.flatMap((other: Fields) => (other.name === below ? [variable, other] : [other]));
    },
  ],
  [
    /^name a storageClassName (?:whose volumes follow|for block storage)/,
    ({ objects, spec }) => {
      objects.push({
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'follows' },
        provisioner: 'ebs.csi.aws.com',
        volumeBindingMode: 'WaitForFirstConsumer',
      });
      for (const template of spec.volumeClaimTemplates) template.spec.storageClassName = 'follows';
    },
  ],
  [
    /write allowVolumeExpansion: true in the StorageClass/,
    ({ objects }) => {
      objects.find(({ kind }) => kind === 'StorageClass')!.allowVolumeExpansion = true;
    },
  ],
  [
    /^give Pod (\S+) a name that does not end like an ordinal/,
    ({ objects }, [, pod]) => {
      objects.find(({ metadata }) => metadata.name === pod)!.metadata.name = 'another';
    },
  ],
];

/** Applies the advice of a finding on the first set literally. */
export function withAdvice(text: string, printed: string, message: string): string {
  const advice = Object.values(IF_RUNNING)
    .reduce((rest, first) => rest.replace(`${first}; `, ''), printed)
    .replace('too, or, ', 'too, or ');
  const objects = parseAllDocuments(text)
    .map((document) => document.toJS() as Fields)
    .filter((each) => each !== null);
  const set = objects.find(({ kind }) => kind === 'StatefulSet')!;
  const { spec } = set;
  const pod = spec.template.spec;
  const parts = { objects, set, spec, pod, container: pod.containers[0], message };
  const before = stringify(objects);
  const special = SPECIAL_ADVICE.map(([pattern, does]) => ({ does, found: pattern.exec(advice) })).find(
    ({ found }) => found !== null,
  );
  if (special !== undefined) {
    special.does(parts, special.found!);
  } else {
    for (const { 0: found, 1: field, index } of advice.matchAll(/(?<=write |, and |such as )([\w.]+): /g))
      FIELDS[field](parts, valueAt(advice.slice(index + found.length)));
  }
  const mount = /(?:add|write) (?=\{name: \S+, mountPath: )/.exec(advice);
  if (mount !== null)
    parts.container.volumeMounts = merged(
      parts.container.volumeMounts,
      [valueAt(advice.slice(mount.index + mount[0].length))],
      'mountPath',
    );
  const option = special !== undefined ? null : /(?:^|\s)(--[a-z-]+=\S+)/.exec(advice);
  if (option !== null) parts.container.args = [...(parts.container.args ?? []), option[1]];
  const removed = / and remove the volume (\S+)(?: with its mount)?$/.exec(advice)?.[1];
  if (removed !== undefined) pod.volumes = pod.volumes.filter(({ name }: Fields) => name !== removed);
  if (advice.endsWith(' with its mount'))
    parts.container.volumeMounts = parts.container.volumeMounts.filter(({ name }: Fields) => name !== removed);
  if (stringify(objects) === before) throw new Error(`nothing to do in: ${advice}`);
  return objects.map((object) => stringify(object)).join('---\n');
}
