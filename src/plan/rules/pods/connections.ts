/** Reports each broken connection on one object of the unit. */
import type { Sentence } from '../../../manifest/diagnostic';
import { kindAndName } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { isOwn } from '../../../manifest/registered';
import { adviseClient } from '../../../prove/rules/database-traffic';
import { databaseName, readTemplate } from '../../../subject/pod-groups';
import type { Applied } from '../../apply/applied';
import { CUSTOM, findResult } from '../../apply/neighbours';
import type { Surroundings } from '../../changes/surroundings';
import { type BrokenConnection, findBrokenConnections } from '../../references/connections';
import type { Consequence } from '../../report';
import { breaks, detail, warning } from '../details';
import type { Rule } from '../rule';
import { readDatabase } from '../../../subject/database';

/** The set with the pods that the connection leads to, or the StatefulDatabase of its pooler. */
function setBehind({ servers: [server] }: BrokenConnection, { results }: Surroundings): Applied | undefined {
  if (server === undefined) return undefined;
  const { kind, namespace, name } = server.written;
  return findResult(results, 'StatefulSet', namespace, kind === 'StatefulSet' ? name : databaseName(server));
}

/** The name of this object is a part of the id by which users accept the consequence. */
function reportedOn(broken: BrokenConnection, surroundings: Surroundings): Applied | undefined {
  const { client, service, servers, block } = broken;
  const { results } = surroundings;
  const set = setBehind(broken, surroundings);
  // The rule `platform` judges the traffic between the pods of a StatefulDatabase.
  if (block && client && databaseName(readTemplate(client)) === set?.after?.name) return undefined;
  const ends = [set?.after, service, client, servers.at(0)?.written, block?.policies[0]];
  if (client?.kind === 'Ingress' && servers.length === 0) ends.unshift(client);
  for (const end of ends.filter((each) => each !== undefined)) {
    const applied = findResult(results, isOwn(end) ? end.kind : CUSTOM, end.namespace, end.name);
    if (applied !== undefined) return applied;
  }
  return results.find(({ outcome }) => outcome !== 'unchanged');
}

const byObject = perObject((surroundings: Surroundings) =>
  Map.groupBy(findBrokenConnections(surroundings), (broken) => reportedOn(broken, surroundings)),
);

export const brokenConnections: Rule = ({ applied, surroundings }) => {
  const byRule = Map.groupBy(byObject(surroundings).get(applied) ?? [], ({ block }) =>
    block ? 'network-policy' : 'service',
  );
  return [...byRule].map(([rule, all]): Consequence => {
    const causes = all.map(({ client, name, fault }) =>
      client
        ? detail('client', `${kindAndName(client)} names Service ${name}, and ${fault.cause}`)
        : detail('service', `${name}: ${fault.cause}`),
    );
    const remedies = all.map((broken) => detail('instead', adviceFor(broken, surroundings)));
    const details = [...Map.groupBy([...causes, ...remedies], ({ lines }) => lines[0]).values()].map(
      ([first]) => first,
    );
    return all.some(({ isCertain }) => isCertain) ? breaks(rule, details) : warning(rule, details);
  });
};

function adviceFor(broken: BrokenConnection, surroundings: Surroundings): Sentence {
  const { client, block, servers, fault } = broken;
  const isOwnDatabase = readDatabase(setBehind(broken, surroundings)?.after?.raw ?? {}) !== undefined;
  if (client && block && isOwnDatabase) return adviseClient(readTemplate(client), block, servers[0]);
  const refused = servers.find(
    ({ written: { kind, namespace, name } }) =>
      findResult(surroundings.results, kind, namespace, name)?.outcome === 'refused',
  );
  if (refused === undefined || block) return fault.advice;
  return `leave the selector and the ports of the Service as they are: it is changed although ${refused.title} is refused`;
}
