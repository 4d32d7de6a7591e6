/**
 * The API server's errors for kinds of which nothing reads the defaults, so that they are validated as they are
 * written.
 * test/cluster-bench/plan-answers.suite.ts compares them with a server of 1.34.
 */
import { autoscalerErrors } from './autoscaler';
import { decode } from './codec';
import { base64Error, configMapErrors, secretErrors } from './config';
import { type FieldCause, type FieldError, causeOf } from './field';
import { ingressErrors } from './ingress';
import { finalizersErrors, metadataErrors } from './meta';
import { type NameRule, dnsSubdomain, pathSegment } from './names';
import type { Profile } from './profile';
import { bindingErrors, roleErrors } from './rbac';
import type { JsonObject } from '../manifest/json';
import type { Type } from '../manifest/registered';
import { object, pairs } from './values';

interface Rules {
  readonly errors: (of: JsonObject, old: JsonObject | undefined, profile: Profile) => FieldError[];
  /** @default dnsSubdomain */
  readonly name?: NameRule;
  /** @default - the kind */
  readonly struct?: string;
  /** The field with values in base64. */
  readonly bytes?: string;
}

const RBAC = 'rbac.authorization.k8s.io/v1';

const RULES = new Map<string, Rules>([
  ['v1 ConfigMap', { errors: configMapErrors, bytes: 'binaryData' }],
  ['v1 Secret', { errors: secretErrors, bytes: 'data' }],
  ['v1 ServiceAccount', { errors: () => [] }],
  ['networking.k8s.io/v1 Ingress', { errors: ingressErrors }],
  ['autoscaling/v1 HorizontalPodAutoscaler', { errors: autoscalerErrors, struct: 'HorizontalPodAutoscaler/v1' }],
  ['autoscaling/v2 HorizontalPodAutoscaler', { errors: autoscalerErrors }],
  [`${RBAC} Role`, { errors: roleErrors, name: pathSegment }],
  [`${RBAC} ClusterRole`, { errors: roleErrors, name: pathSegment }],
  [`${RBAC} RoleBinding`, { errors: bindingErrors, name: pathSegment }],
  [`${RBAC} ClusterRoleBinding`, { errors: bindingErrors, name: pathSegment }],
]);

export const isPlainKind = ({ apiVersion, kind }: Type): boolean => RULES.has(`${apiVersion} ${kind}`);

/**
 * The errors of creating an object, or of updating `old` to it. The server stops at errors of decoding, which have the
 * reason `BadRequest`; here the others follow, for a caller that tolerates some.
 */
export function plainErrors(
  type: Type,
  written: JsonObject,
  old: JsonObject | undefined,
  profile: Profile,
): FieldCause[] {
  const { errors, name = dnsSubdomain, struct = type.kind, bytes } = RULES.get(`${type.apiVersion} ${type.kind}`)!;
  const { object: decoded, misfit, unknown } = decode(written, struct, profile.minor);
  const undecodable = [
    ...(misfit === undefined ? [] : [misfit]),
    ...(bytes === undefined ? [] : pairs(decoded, bytes)).flatMap(([key, value]) => {
      const message = base64Error(value);
      return message === undefined ? [] : [{ field: `${bytes}[${key}]`, value, message }];
    }),
    ...unknown.map((field) => ({ field, message: `strict decoding error: unknown field ${JSON.stringify(field)}` })),
  ].map((each) => ({ ...each, reason: 'BadRequest' }));
  // The field of a misfit is missing in the decoded object, which would look like another mistake.
  if (misfit !== undefined) return undecodable;
  const metadata = object(decoded, 'metadata');
  const found = [
    ...metadataErrors(metadata, name, profile),
    ...finalizersErrors(metadata),
    ...errors(decoded, old && decode(old, struct, profile.minor).object, profile),
  ];
  return [...undecodable, ...found.map((error) => causeOf(error, profile))];
}
