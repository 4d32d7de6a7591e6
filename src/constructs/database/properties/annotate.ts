/** States the program's choices on the StatefulSet, outside of the pod template, for `plan` and `overview`. */
import { Lazy } from 'cdk8s';
import { describeFields, describeValue, keyText, Property } from './describe-value';
import { watchEdits } from './later-edits';
import { PROPERTY_NAMES } from './names';
import { PROPERTIES_ANNOTATION } from '../../../manifest/annotations';
import { CALLED, formatProperties, withinLimit } from '../../../manifest/properties';
import { Servers } from '../../model/servers';
import { StatefulDatabaseProps } from '../../model/stateful-database-props';
import { factoryCallOf } from '../../validation/factory-call';

/** The options of each method that the program has called, such as `addPooler`. */
export type Calls = Map<string, object>;

/** @param props as the program wrote them */
export function annotateProperties(servers: Servers, props: StatefulDatabaseProps, calls: Calls): void {
  const engine = factoryCallOf(props.engine);
  // The pods of a custom engine follow from code that no property shows.
  if (engine === undefined) return;
  const laterEdits = watchEdits(servers);
  const describe = (): Property[] => [
    ['engine', engine.method],
    // A Map keeps the first place of a key.
    ...describeValue('version', Reflect.get(engine.args, 'version')),
    ...describeFields('', engine.args),
    // A subclass may pass on properties of its own, which can be secrets.
    ...PROPERTY_NAMES.flatMap((name) => describeValue(name, props[name])),
    ...[...calls.keys()]
      .sort()
      .flatMap((method): Property[] => [
        [keyText(method), CALLED],
        ...describeFields(`${keyText(method)}.`, calls.get(method)!),
      ]),
    ...laterEdits(),
  ];
  const produce = (): string => formatProperties(withinLimit(new Map(describe())));
  servers.workload.metadata.addAnnotation(PROPERTIES_ANNOTATION, Lazy.any({ produce }));
}
