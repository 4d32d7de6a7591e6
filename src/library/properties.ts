import { FAIL_ON, type FailOn } from '../manifest/diagnostic';
import type { ProveOptions } from '../prove';

/** The `properties:` of the plugin in cdk8s.yaml. */
export interface StatefulValidationProperties {
  /** The findings that fail the synthesis. @default avoidable */
  readonly failOn?: FailOn;
  /** The scenarios to check, such as `roll-image`. @default - all that apply */
  readonly scenarios?: string[];
  /** The maximum number of faults in one run. @default 1 */
  readonly faults?: number;
  /** The version of the cluster, such as `'1.35.4'`. @default '1.34' */
  readonly kubernetes?: string;
  /**
   * Feature gates that are set in the cluster, such as `MaxUnavailableStatefulSet: true`.
   * @default - the defaults of the version
   */
  readonly featureGates?: { readonly [gate: string]: boolean };
  /**
   * The path of a cluster profile, relative to the folder where cdk8s-cli runs.
   * @default - the nodes and storage that the manifests need
   */
  readonly cluster?: string;
}

/** Options of a proof, with the path of the cluster profile in place of its contents. */
export interface CheckedProperties extends Omit<ProveOptions, 'cluster'> {
  readonly failOn: FailOn;
  readonly cluster?: string;
}

type Rule = readonly [isValid: (value: unknown) => boolean, description: string];

/** The valid values of each property. */
const VALID: { readonly [name in keyof StatefulValidationProperties]-?: Rule } = {
  failOn: [(value) => FAIL_ON.some((each) => each === value), `one of ${FAIL_ON.join(', ')}`],
  scenarios: [(value) => Array.isArray(value) && value.every((each) => typeof each === 'string'), 'a list of names'],
  faults: [(value) => Number.isSafeInteger(value) && Number(value) >= 0, 'a whole number from 0 on'],
  kubernetes: [
    (value) => typeof value === 'string',
    'a version in quotes, such as "1.35": without them, YAML reads a number',
  ],
  featureGates: [
    (value) => isObject(value) && Object.values(value).every((each) => typeof each === 'boolean'),
    'a map from names to true or false',
  ],
  cluster: [(value) => typeof value === 'string' && value !== '', 'the path of a file'],
};

/** @throws if a property is unknown or has a wrong value: they come from YAML, so the compiler has not checked them */
export function checkedProperties(properties: StatefulValidationProperties): CheckedProperties {
  for (const [name, value] of Object.entries(properties)) {
    if (!Object.hasOwn(VALID, name))
      throw new Error(`unknown property ${name}; known are ${Object.keys(VALID).join(', ')}`);
    const [isValid, description] = VALID[name as keyof StatefulValidationProperties];
    if (value !== undefined && !isValid(value)) {
      throw new Error(`the property ${name} is ${JSON.stringify(value)}: write ${description}`);
    }
  }
  return { ...properties, failOn: properties.failOn ?? 'avoidable' };
}

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
