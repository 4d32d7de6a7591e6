import { type GivenParameters, givenParameters } from './given-parameters';
import { found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { engineOf } from '../../images';
import { startOf } from '../../images/container';
import { droppedOptionsOf } from '../../images/dropped';
import { checkParameters, type ParameterProblem } from '../../images/parameters';
import type { Container } from '../../manifest/api/types';

const id = 'hygiene/server-parameters';

export const serverParameters = workloadRule({
  id,
  title: 'each server knows its parameters, and takes their values',
  aboutStart: true,
  check: (workload, manifests) =>
    givenParameters(workload, manifests).flatMap((server) =>
      obstaclesOf(server).map(({ name, text, advice, effect }) => {
        const isCertain = effect === 'refused';
        const subject = `${server.container.image} in ${workloadTitle(workload)}`;
        const isReloaded = server.reloaded?.has(name);
        return found(id, workload, [...server.path, 'args'], {
          severity: isCertain ? 'error' : 'warning',
          message: `${subject} ${isCertain ? 'does' : 'may'} not ${isReloaded ? 'take a parameter' : 'start'}: ${text}`,
          reason: isReloaded
            ? 'the server runs without a parameter that it cannot read'
            : 'the server exits at a parameter that it cannot read',
          advice,
        });
      }),
    ),
});

function obstaclesOf({ container, product, values }: GivenParameters): ParameterProblem[] {
  const problems = checkParameters(product, container.image ?? '', values);
  return problems.filter(({ name, effect }) => effect !== 'adjusted' && !isDropped(container, name));
}

/** `hygiene/dropped-options` reports these, with their successors. */
function isDropped(container: Container, name: string): boolean {
  const engine = engineOf(container);
  if (engine === undefined || startOf(container, engine) === 'script') return false;
  return droppedOptionsOf(engine, container.image ?? '').includes(name);
}
