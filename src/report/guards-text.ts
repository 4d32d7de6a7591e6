/** The output of `explain guards`: manifests that kubectl can apply, with the instructions as comments. */
import { ORDER_GUARD_LABEL, POLICIES_RELEASE } from '../manifest/guards/names';
import { protectionMarker, sharedObjects } from '../manifest/guards/objects';

export function guardsText(): string {
  const instructions = [
    'The policies of both guards, for a whole cluster. Apply them once: they affect each StatefulDatabase, and each StatefulSet that asks for a guard.',
    `Keep them apart from the applications, and write guardPolicies: ${POLICIES_RELEASE} in the cluster profile of each application.`,
    '',
    `For the order guard, give the StatefulSet itself the label ${ORDER_GUARD_LABEL}: "true".`,
    'For deletion protection, add this marker to its namespace. Here, the StatefulSet db has the volumeClaimTemplate data.',
    '',
    ...yamlLines(protectionMarker('db', 'data-db-*')).map((line) => `  ${line}`),
  ];
  const lines = [
    ...instructions.map((line) => `# ${line}`.trimEnd()),
    ...sharedObjects().flatMap((object) => ['---', ...yamlLines(object)]),
  ];
  return `${lines.join('\n')}\n`;
}

const isNested = (value: unknown): value is object =>
  typeof value === 'object' &&
  value !== null &&
  Object.values(value).some((item) => !Array.isArray(value) || isNested(item));

/** The command line does not load cdk8s, which has the YAML writer. JSON is YAML, so only the layout is left to do. */
function yamlLines(object: object): string[] {
  if (Array.isArray(object)) {
    return object.flatMap((item) => yamlLines(item).map((line, index) => `${index === 0 ? '-' : ' '} ${line}`));
  }
  return Object.entries(object).flatMap(([key, value]) => {
    if (value === undefined) return [];
    if (isNested(value)) return [`${key}:`, ...yamlLines(value).map((line) => `  ${line}`)];
    const isPlain = typeof value === 'string' && /^(?!true$)[a-z][\w./-]*$/i.test(value);
    return `${key}: ${isPlain ? value : JSON.stringify(value)}`;
  });
}
