import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { StatefulWorkload } from './stateful-workload';
import { AppIndex } from '../render/app-index';
import { objectsIn } from '../render/workloads';
import { explain } from '../validation/refuse';

/** Ends the synthesis if the chart has another object with the kind and the name of one in this scope. */
export function requireFreeNames(scope: Construct): void {
  scope.node.addValidation({ validate: () => (hasNamesake(scope) ? [] : objectsIn(scope).flatMap(collisions)) });
}

/** Two databases of one name share all names. Their StatefulSets report that. */
function hasNamesake(part: Construct): boolean {
  const database = part.node.scopes.reverse().find(({ node }) => node.defaultChild instanceof StatefulWorkload);
  return database !== undefined && collisions(ApiObject.of(database)).length > 0;
}

function collisions(own: ApiObject): string[] {
  return AppIndex.of(own)
    .objectsNamed(own.name)
    .filter((other) => other !== own && other.chart === own.chart && other.kind === own.kind)
    .filter((other) => renderedId(other) === renderedId(own))
    .map((other) =>
      explain(
        `${other.node.path} is a ${own.kind} named '${own.name}' as well`,
        'the one that is applied last would replace the other',
        'Give that one another name',
      ),
    );
}

/** A JSON patch may have renamed or moved the object. */
function renderedId(object: ApiObject): string {
  const { namespace, name } = object.toJson().metadata;
  return `${namespace}/${name}`;
}
