import { Server, Step } from './model';
import { PrintedRefusal } from './printed';

/** The commands that a server prints. The first must lose nothing, and each later one only the writes that it names. */
export function printedSteps(server: Server): Step[] {
  const { refusal } = server;
  if (!refusal) return [];
  return refusal.commands.flatMap((command) => {
    const step = stepOf(command, refusal, server);
    return step ? [{ ...step, label: `prints a command, which is typed: ${command}` }] : [];
  });
}

function stepOf(command: string, refusal: PrintedRefusal, server: Server): Omit<Step, 'label'> | undefined {
  const { name, world } = server;
  // The first changes nothing, and the second needs a choice.
  if (command.startsWith('kubectl describe ') || /\bPOD\b/.test(command)) return undefined;
  if (refusal.id === 'data-lost') {
    // The other command follows a restore, and the search has no backups.
    return command.endsWith('/start-empty=true') ? { act: annotatePods, kind: 'last resort' } : undefined;
  }
  if (command === `kubectl delete pod ${name}`) return { act: (next) => next.losePod() };
  const release = `kubectl annotate pvc data-${name} cdk8s-stateful/may-be-deleted=true`;
  if (command === `${release} && kubectl delete pvc data-${name} --wait=false && kubectl delete pod ${name}`) {
    const isOpen = world.form.writers(world).length > 0;
    return isOpen ? { act: (next) => next.replaceVolume() } : undefined;
  }
  if (command.startsWith('kubectl delete configmap,pod ')) {
    if (world.members.some(({ data }) => data) || !world.store) return undefined;
    const act = (next: Server) => {
      next.world.store = '';
      for (const each of next.world.servers) each.losePod();
    };
    return { act };
  }

  const match = new RegExp(`^kubectl exec ${name}(?: -c (\\S+))? -- (.*)`).exec(command);
  if (!match) throw new Error(`The search cannot type: ${command}`);
  const call = { container: match[1], command: match[2].split(' ') };
  if (command === refusal.first) return { act: (next) => next.run(call) };

  const silent = world.members.filter(
    (each) => refusal.first?.startsWith('kubectl describe ') && refusal.first.includes(each.name),
  );
  if (!mayOverride(server, silent)) return undefined;
  const act = (next: Server) => {
    const answering = next.world.members.filter(({ ordinal }) => !silent.includes(world.servers[ordinal]));
    next.world.serveOnly(silent.length > 0 ? answering : [next]);
    next.world.mayStartEmpty ||= !next.data;
    next.run(call);
    // The script sees the override within a second.
    world.form.steps(next)[0].act(next);
  };
  // A silent server can return, so the set has to recover without giving it up. A lost majority of volumes cannot.
  const givesUpServer = silent.length > 0 && refusal.id !== 'empty-voter';
  return { act, kind: givesUpServer ? 'fault' : 'last resort' };
}

function annotatePods({ world }: Server): void {
  world.mayStartEmpty = true;
  for (const server of world.servers) server.isAnnotated = server.phase !== undefined;
}

/** The administrator reads a log that is up to date, and keeps to the condition in the step. */
function mayOverride(server: Server, silent: readonly Server[]): boolean {
  const { world, ordinal } = server;
  const later = world.copy().servers[ordinal];
  world.form.steps(later)[0].act(later);
  if (later.key !== server.key) return false;
  if (server.refusal!.id !== 'empty-voter') return silent.every(({ phase }) => !phase);
  const withData = world.servers.filter(({ data }) => data);
  return withData.length < 2 && withData.every((each) => server.reaches(each) && each.phase !== 'starting');
}
