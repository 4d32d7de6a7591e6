/** Guarantees and guards for a StatefulSet that another library writes. */
import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { requireGuarantees } from './checks/argument-checks';
import { guardAnySet } from './guards';
import { Guarantee } from './options/guarantee';
import { Guards } from './options/guards';
import { addGuarantees } from './stated-guarantees';
import { rememberCreation } from '../render/creations';
import { inProse } from '../../base/format';
import { refuse } from '../validation/refuse';

/** Options of `AnyStatefulSet.require`. */
export interface AnyStatefulSetOptions {
  /**
   * The guarantees that `prove` and `plan` check.
   *
   * @default - none
   */
  readonly guarantees?: Guarantee[];

  /**
   * The guards. They need `GuardPolicies` in the app, or `installedPolicies`.
   *
   * @default - none
   */
  readonly guards?: Guards;

  /**
   * The name of the StatefulSet in its manifest.
   *
   * @default - the only StatefulSet of the construct
   */
  readonly name?: string;
}

const OPTIONS: readonly string[] = ['guarantees', 'guards', 'name'];

/** A StatefulSet of cdk8s-plus, of `Helm` or `Include`, or of any other construct. */
export class AnyStatefulSet {
  /**
   * States guarantees and adds guards. Neither changes the pod template, so no pod restarts.
   *
   * @param construct the StatefulSet, or a construct that already contains it
   * @param options what the StatefulSet has to keep
   */
  public static require(construct: Construct, options: AnyStatefulSetOptions): void {
    const { guarantees = [], guards, name } = options ?? {};
    const hasOtherKey = Object.keys(options ?? {}).some((key) => !OPTIONS.includes(key));
    if (hasOtherKey || !Array.isArray(guarantees) || (guarantees.length === 0 && !guards)) {
      refuse(
        construct,
        'AnyStatefulSet.require has an unknown option, or neither guarantees nor guards',
        'nothing would be checked',
        'Write { guarantees: [Guarantee.keepsVolumes()], guards: { order: true } }',
      );
    }
    requireGuarantees(construct, guarantees);
    const set = statefulSetIn(construct, name);
    rememberCreation(set, AnyStatefulSet.require);
    addGuarantees(set.metadata, guarantees);
    if (guards) guardAnySet(set, guards);
  }

  private constructor() {}
}

function statefulSetIn(construct: Construct, name: string | undefined): ApiObject {
  const all = construct.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter(({ kind, apiGroup }) => kind === 'StatefulSet' && apiGroup === 'apps');
  const meant = all.filter((set) => name === undefined || set.name === name);
  if (meant.length === 1) return meant[0];
  const names = inProse(all.map((set) => set.name));
  return refuse(
    construct,
    `it has ${meant.length === 0 ? 'no StatefulSet' : `${meant.length} StatefulSets`}${name === undefined ? '' : ` called ${name}`}`,
    'AnyStatefulSet.require needs exactly one',
    all.length === 0 ? 'Pass a construct that already has its StatefulSet' : `Write one of these in name: ${names}`,
  );
}
