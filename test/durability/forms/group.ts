/**
 * Assumptions that Galera and group replication share: all members have each write, a pod that stops leaves its group,
 * and a member without a majority starts again. `link` names the group of a member.
 */
import { Server, World } from '../model';

export const groupOf = ({ world, link }: Server): Server[] =>
  world.servers.filter((each) => each.phase === 'member' && each.link === link);

export const groups = ({ servers }: World): Server[][] =>
  servers.filter((server) => server === groupOf(server)[0]).map(groupOf);

export const donorsOf = (server: Server): Server[] =>
  server.others.filter((other) => other.phase === 'member' && server.reaches(other));

export function foundGroup(server: Server): void {
  server.link = [...'xyz'].find((name) => server.others.every(({ link }) => link !== name))!;
  server.phase = 'member';
}

export function expelMinorities({ servers, cutOff }: World): void {
  if (cutOff === undefined || servers[cutOff].phase !== 'member') return;
  const group = groupOf(servers[cutOff]);
  if (group.length === 1) return;
  for (const server of group.length === 3 ? [servers[cutOff]] : group) {
    server.losePod();
    server.phase = 'starting';
  }
}

/**
 * The manual names the limit: a single server without a record opens empty after the loss of its volume. Removed servers
 * that return then have another database, and either of the two may start first.
 */
export function excuseTwoDatabases(founder: Server): void {
  const databases = new Set(founder.world.servers.flatMap(({ data }) => data[0] ?? []));
  if (databases.size > 1) founder.world.serveOnly([founder]);
}
