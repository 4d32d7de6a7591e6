import { Server, Step, World } from './model';

/** The steps of the StatefulSet controller, and the ends of faults. */
export function clusterSteps(server: Server): Step[] {
  const { world, ordinal } = server;
  const steps: Step[] = [];
  if (world.cutOff === ordinal)
    steps.push({ label: 'is reachable again', act: (next) => (next.world.cutOff = undefined) });
  if (world.staleName?.[0] === ordinal) {
    steps.push({ label: 'has its name again', act: (next) => (next.world.staleName = undefined) });
  }
  if (ordinal === world.replicas && mayScaleUp(world)) {
    steps.push({ label: 'is wanted again, with replicas: 3', act: (next) => (next.world.replicas = 3) });
  }
  if (server.phase || !isItsTurn(server)) return steps;

  steps.push({ label: 'gets a pod', act: (next) => (next.phase = 'starting') });
  for (const other of server.others) {
    if (other.phase || world.staleName) continue;
    const act = (next: Server) => {
      next.phase = 'starting';
      next.world.staleName = [other.ordinal, ordinal];
    };
    steps.push({ label: `gets a pod with the address that DNS has for ${other.name}`, act, kind: 'fault' });
  }
  return steps;
}

function mayScaleUp(world: World): boolean {
  const { phase } = world.servers[0];
  const hasFault = world.cutOff !== undefined || world.staleName !== undefined;
  if (hasFault && world.form.isExposed?.(world)) return false;
  return phase !== undefined && phase !== 'starting';
}

function isItsTurn({ world, ordinal }: Server): boolean {
  if (ordinal >= world.replicas) return false;
  if (!world.decisions.sandbox.isOrdered) return true;
  return world.servers.slice(0, ordinal).every((earlier) => earlier.phase && world.form.isReady(earlier));
}

/** @param start the state of which snapshots exist */
export function faults(server: Server, start: World): Step[] {
  const { world, ordinal } = server;
  const steps: Step[] = [
    { label: 'loses its pod', act: (next) => next.losePod() },
    { label: 'loses its volume', act: (next) => next.replaceVolume() },
  ];
  if (server.phase && world.cutOff === undefined) {
    steps.push({ label: 'is cut off', act: (next) => (next.world.cutOff = ordinal) });
  }
  if (world.form.faults.includes('snapshot') && world.replicas > 1) {
    steps.push({ label: 'returns from a snapshot', act: (next) => next.replaceVolume(start.servers[ordinal].files) });
  }
  if (ordinal === 0) steps.push({ label: 'and all others lose their pods', act: loseAllPods });
  if (ordinal === 0 && world.form.faults.includes('scale')) {
    const act = (next: Server) => {
      loseAllPods(next);
      next.world.replicas = 1;
      next.world.serveOnly([next]);
    };
    steps.push({ label: 'is left alone, with replicas: 0 and then 1', act });
  }
  return steps.map((step) => ({ ...step, kind: 'fault' }));
}

export function loseAllPods({ world }: Server): void {
  for (const server of world.servers) server.losePod();
}
