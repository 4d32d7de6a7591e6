import { ApiObject, ApiObjectMetadata, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import * as kplus from '../kplus';

/** Computes the `spec` of an object when it is synthesized. */
type Spec = () => any;

/**
 * An object that is written without the generated classes, which drop fields that they do not know and quantities
 * written as text. So every JSON patch is kept.
 *
 * @param spec renders the spec. Pass the result of a generated `manifest()`, which knows how the API spells its fields.
 */
export function plainObject(
  scope: Construct,
  id: string,
  apiVersion: string,
  kind: string,
  metadata: ApiObjectMetadata,
  spec: Spec,
): ApiObject {
  return new ApiObject(scope, id, { apiVersion, kind, metadata, spec: Lazy.any({ produce: spec }) });
}

/** The metadata of an object that belongs to a database. */
export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly labels: { [key: string]: string };
}

/** The metadata of an object that belongs to a workload: its namespace, the labels of its selector, and these. */
export function metadataFor(workload: kplus.Workload, name: string, labels?: Metadata['labels']): Metadata {
  return { name, namespace: workload.metadata.namespace, labels: { ...workload.matchLabels, ...labels } };
}
