/** Advice in TypeScript, for the manifests of a `StatefulDatabase`. */
import type { Taint } from '../../environment/profile';
import { repositoryOf } from '../../images/reference';
import type { Sentence } from '../../manifest/diagnostic';
import type { Pods } from '../../subject/pods';
import type { Block } from '../../subject/traffic';
import { podOf } from './pods';
import { isDatabase } from '../../subject/database';

export const writeInDatabase = (...properties: readonly string[]): Sentence =>
  `write ${properties.join(', ')} in the StatefulDatabase`;

/** Undefined if the set is no database, or if there is nothing to write. */
export const writeForAllPods = (subject: Pods, ...properties: readonly string[]): Sentence | undefined =>
  isDatabase(subject) && properties.length > 0 ? writeInDatabase(...properties) : undefined;

/** Where egress is open, the policies of `defaultDeny` would cut the applications off from everything else. */
export const writePolicies = ({ direction }: Block): Sentence =>
  writeInDatabase(direction === 'egress' ? 'defaultDeny: true' : 'clients: []');

export const taintedNode = ({ key }: Taint): string => `Node.tainted(NodeTaintQuery.exists('${key}'))`;

/** The owner of the files in the image of OpenSearch (its Dockerfile). Other users cannot read them. */
export const OPENSEARCH_USER = 1000;

export const needsImageUser = (subject: Pods): boolean =>
  isDatabase(subject) &&
  repositoryOf(podOf(subject).containers[0].image ?? '').endsWith('opensearchproject/opensearch');
