/** Settings that a program gives to a `StatefulDatabase`, and that undo those on which its scripts and probes rely. */
import { isLiteral } from './member-id';
import type { Finding } from './pods';
import type { Server } from './servers';
import { settingOf } from '../../images/settings';
import type { Pods } from '../../subject/pods';

const leaveOut = (setting: string): string => `leave ${setting.replace(/^-+/, '')} out of the options of the engine`;

export function movedPort({ name }: Pods, { engine, settings, container: { ports = [] } }: Server): Finding[] {
  const setting = settingOf(settings, engine.listens?.settings);
  const port = Number(setting?.value);
  if (!(port > 0) || ports.some(({ containerPort }) => containerPort === port)) return [];
  return [
    {
      severity: 'warning',
      message: `the servers of ${name} listen on port ${port}`,
      reason: 'the Services, probes and scripts of the StatefulDatabase keep the usual port',
      advice: `${leaveOut(setting!.name)}. For clients, addService can have any port`,
    },
  ];
}

/** Galera allows one id for all, and the scripts of asynchronous replicas and of ZooKeeper override it. */
function takesGivenId({ engine, settings }: Server): boolean {
  if (engine.name === 'mysql') return settings.command.includes('group_replication');
  return !['mariadb', 'zookeeper'].includes(engine.name);
}

export function sharedId({ name, replicas }: Pods, server: Server): Finding[] {
  const fact = server.engine.memberId;
  const setting = settingOf(server.settings, fact?.settings);
  if (replicas < 2 || !isLiteral(setting?.value) || !takesGivenId(server)) return [];
  return [
    {
      severity: 'warning',
      message: `all servers of ${name} have the same id: ${setting!.name} is ${setting!.value}`,
      reason: fact!.why,
      advice: `${leaveOut(setting!.name)}: the StatefulDatabase gives each server its own`,
    },
  ];
}
