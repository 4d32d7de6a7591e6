/** Warns of options that work only together with another one. A patch or an image may bring that, so nothing is refused. */
import { isBuiltIn } from '../toolkit/base/built-in-engine';
import { Declarations } from '../accounts/declarations';
import { Servers } from '../model/servers';
import { warn } from '../validation/refuse';
import { otherVersion } from '../toolkit/server/needs';

export function warnOfUnmetNeeds(
  { scope, engine, request, workload }: Servers,
  { databases, roles }: Declarations,
): void {
  if (!isBuiltIn(engine)) return;
  // At synthesis, when the program has declared all.
  workload.node.addValidation({
    validate: () => {
      const extensions = databases.flatMap((database) => [...database.extensions.keys()]);
      const locales = databases.flatMap(({ locale }) => locale ?? []);
      const publications = databases.flatMap((database) => database.publications ?? []);
      const attributes = roles.flatMap(({ _attributes }) => [..._attributes]);
      const needs = [
        ...otherVersion(engine.image, request.image),
        ...(engine.unmetNeeds?.(request, { extensions, locales, publications, attributes }) ?? []),
      ];
      for (const need of needs) warn(scope, ...need);
      return [];
    },
  });
}
