import { Size, SizeRoundingBehavior } from 'cdk8s';
import { IConstruct } from 'constructs';
import { refuse } from './refuse';

const EXACT = { rounding: SizeRoundingBehavior.NONE };

/** @throws for a size that is no whole number of kibibytes, for which cdk8s would throw without naming a construct */
export function requireWholeSize(where: IConstruct, name: string, size: Size | undefined): void {
  if (size === undefined || Number.isInteger(size.toKibibytes(EXACT))) return;
  if (!Number.isFinite(size.toKibibytes(EXACT)))
    refuse(
      where,
      `${name} is ${size.asString()}`,
      'no volume has that size',
      'Write a finite size, such as Size.gibibytes(200)',
    );
  const rounded =
    size.toTebibytes(EXACT) < 0.1
      ? `Size.mebibytes(${Math.ceil(size.toMebibytes(EXACT))})`
      : `Size.gibibytes(${Math.ceil(size.toGibibytes(EXACT))})`;
  refuse(where, `${name} is ${size.asString()}`, 'a volume needs a whole number of kibibytes', `Write ${rounded}`);
}
