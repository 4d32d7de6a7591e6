/** Goal: one commit under Argo CD adds or removes servers. Those that leave hand over and are no members afterwards; one that restarts stays. */
import { EditedDatabase } from './edited-database';
import { SUBJECTS } from './subjects';
import { endedAfter } from '../engines/shared/drill';

/** The cells of the table, which has three servers and five. */
const CELLS: { readonly [change: string]: string[] } = { '3 to 5': ['replicas added'], '5 to 3': ['replicas removed'] };

test.each(SUBJECTS.filter(({ scaling }) => scaling))('$name', (subject) =>
  endedAfter(new EditedDatabase(subject), async (database) => {
    const { sizes, members, removesMembers, lead } = subject.scaling!;
    const { cluster } = database;
    const withServers = (replicas: number) => database.synthesize({ props: { replicas } });
    const hasMembers = (count: number) =>
      cluster.until(`there are ${count} members`, async () => Number(await database.ask(0, members)) === count);
    await database.start(withServers(sizes[0]));
    await database.handToArgoCd();
    for (const [index, to] of sizes.slice(1).entries()) {
      const from = sizes[index];
      if (to < from && removesMembers) {
        // Longer than the others need to remove a member.
        await cluster.delete(`shop-${from - 1}`, undefined, 15);
        expect(Number(await database.ask(0, members))).toBe(from);
        await cluster.settled('shop');
      }
      if (to < from) await lead?.(database, from - 1);
      const change = `${from} to ${to}`;
      await database.edit(withServers(to), {
        event: `Argo CD: ${change} servers`,
        answer: 'live',
        cells: CELLS[change],
        then: () => hasMembers(to),
      });
    }
  }),
);
