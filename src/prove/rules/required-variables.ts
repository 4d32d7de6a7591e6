import { isPrepared } from './data-mounts';
import { found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { type Server, serversOf } from './servers';
import { holds } from '../../images/fact';
import type { RequiredVariable } from '../../images/image';

const id = 'hygiene/required-variables';

/** A warning, because a volume that has data needs no password, and a webhook may add variables. */
export const requiredVariables = workloadRule({
  id,
  title: 'the image has the variables that it needs on an empty volume',
  aboutStart: true,
  failsIfNew: true,
  check: (subject, manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      const { container, path, facts, start, settings } = server;
      if (start !== 'entry point' || !settings.isWhole || isPrepared(subject, container, 'data')) return [];
      const refused = (facts?.refusesValues ?? [])
        .filter(({ variable, value }) => value.test(settings.variables.get(variable) ?? ''))
        .map(({ variable, why, instead }) =>
          found(id, subject, [...path, 'env'], {
            severity: 'warning',
            message: `${container.image} in ${workloadTitle(subject)} does not start on an empty volume with ${variable}=${settings.variables.get(variable)}`,
            reason: why,
            advice: instead,
          }),
        );
      const missing = (facts?.requires ?? [])
        .filter((row) => isMissing(row, server))
        .map(({ oneOf: [name], value, error }) => {
          const key = name.toLowerCase().replaceAll('_', '-');
          const source =
            value === undefined
              ? `valueFrom: {secretKeyRef: {name: ${subject.name}, key: ${key}}}`
              : `value: ${JSON.stringify(value)}`;
          return found(id, subject, [...path, 'env'], {
            severity: 'warning',
            message:
              `${container.image} in ${workloadTitle(subject)} does not start on an empty` + ` volume without ${name}`,
            reason: `it exits with: ${error}`,
            advice: `write env: [{name: ${name}, ${source}}]`,
          });
        });
      return [...missing, ...refused];
    }),
});

/** An empty value, `no` and `false` do not count. One that the files do not show does. */
function isMissing(row: RequiredVariable, { settings: { variables, everything } }: Server): boolean {
  const isSet = (name: string): boolean => variables.has(name) && !/^(?:|no|false)$/.test(variables.get(name) ?? '?');
  return holds(row, everything) && !row.oneOf.some((name) => isSet(name) || isSet(`${name}_FILE`));
}
