import { ApiObjectMetadataDefinition } from 'cdk8s';
import { Guarantee } from './options/guarantee';
import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import { entriesOfMetadata } from '../render/overrides';

/** Keeps the lines that the annotation has already. */
export function addGuarantees(metadata: ApiObjectMetadataDefinition, guarantees: readonly Guarantee[]): void {
  const earlier: string[] = Reflect.get(entriesOfMetadata(metadata), GUARANTEES_ANNOTATION)?.split('\n') ?? [];
  const lines = new Set([...earlier, ...guarantees.map(({ text }) => text)]);
  if (lines.size > 0) metadata.addAnnotation(GUARANTEES_ANNOTATION, [...lines].join('\n'));
}
