/** Objects that are too large for the annotation in which client-side `kubectl apply` keeps them. */
import { typed } from '../../manifest/api/typed';
import type { Applier } from '../../manifest/applier';
import type { WrittenObject } from '../../manifest/objects';
import type { PlanError } from '../report';
import { controllerOf, decide } from '../tools/table';
import { appliedAnnotationBytes, MAX_SIZE } from '../../manifest/object-size';

/** Objects whose YAML is shorter than this do not need to be parsed: JSON escapes some characters with six. */
const SURELY_SMALL = MAX_SIZE.annotations / 6;

function isTooLarge({ source, raw }: WrittenObject): boolean {
  if (source !== undefined && source.bytes.length < SURELY_SMALL) return false;
  return appliedAnnotationBytes(raw) > MAX_SIZE.annotations;
}

/** The tool that sends the requests. */
export interface Sender {
  /** @default - not known */
  readonly applier?: Applier;
  /** The ApplicationSets of the repository, which may apply a unit whose tool is not known. @default - none */
  readonly applicationSets?: () => readonly WrittenObject[];
}

/** Whether the tool applies on the client side. If it is not known, the marks of Argo CD count. */
function keepsCopy({ applier, applicationSets = () => [] }: Sender, { raw }: WrittenObject): boolean {
  const isClientSide = (by?: Applier): boolean =>
    decide('large', by === undefined ? 'Argo CD' : controllerOf(by), { wanted: raw, applier: by }) === undefined;
  const applicationOf = (set: WrittenObject): Applier => ({
    tool: 'Argo CD',
    object: typed(set.raw, 'ApplicationSet').spec?.template ?? {},
    where: set.at(),
  });
  return isClientSide(applier) && (applier !== undefined || applicationSets().map(applicationOf).every(isClientSide));
}

/** The refusal of an object that has grown too large. If the old one was too large as well, it is applied otherwise. */
export function sizeError(after: WrittenObject, before: WrittenObject | undefined, by: Sender): PlanError | undefined {
  if (!isTooLarge(after) || (before !== undefined && isTooLarge(before)) || !keepsCopy(by, after)) {
    return undefined;
  }
  return {
    field: 'metadata.annotations',
    reason: TOO_LONG,
    message: `Too long: may not be more than ${MAX_SIZE.annotations} bytes`,
  };
}

const TOO_LONG = 'FieldValueTooLong';

export const isSizeError = ({ field, reason }: PlanError): boolean =>
  field === 'metadata.annotations' && reason === TOO_LONG;
