import { found, podOf, runningContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { inSequence } from '../../base/patterns';
import { ENGINES } from '../../images';
import type { Container } from '../../manifest/api/types';
import { maskText } from '../../manifest/secrets/free-text';

const id = 'hygiene/pre-stop';

/**
 * The hook is part of the grace period. If it uses all of it, the process has 2 seconds from SIGTERM to SIGKILL
 * (kubelet, kuberuntime_container.go: killContainer, executePreStopHook). The duration of a hook is known only if it
 * sleeps.
 */
export const preStop = workloadRule({
  id,
  title: 'a preStop hook leaves the process time to stop, and does not remove the member from its cluster',
  check: (subject) => {
    // The API server sets the default (core/v1/defaults.go:SetDefaults_PodSpec).
    const grace = podOf(subject).terminationGracePeriodSeconds!;
    return runningContainers(subject).flatMap(({ container, path }) => {
      const command = leaveCommandIn(container);
      if (command !== undefined) {
        return [
          found(id, subject, [...path, 'lifecycle', 'preStop'], {
            severity: 'warning',
            message:
              `the preStop hook of container ${container.name} of ${workloadTitle(subject)} runs ${command},` +
              ' at every restart',
            reason:
              'the kubelet runs the hook before every stop, not only when the StatefulSet is scaled down:' +
              ' an update removes one member after the other, or its data',
            advice: 'remove that command from the hook, and run it by hand before the StatefulSet is scaled down',
          }),
        ];
      }
      const sleep = sleepOf(container);
      // With a grace period of 0 no hook runs; hygiene/grace-period reports that.
      if (sleep === undefined || grace === 0 || (sleep.isFirst ? sleep.seconds < grace : sleep.seconds <= grace)) {
        return [];
      }
      return [
        found(id, subject, [...path, 'lifecycle', 'preStop'], {
          severity: 'warning',
          message:
            `the preStop hook of container ${container.name} of ${workloadTitle(subject)} sleeps` +
            ` ${sleep.seconds} seconds, and its pods have ${grace} seconds to end`,
          reason:
            'the hook is part of that time: at its end, the kubelet kills the process after 2 seconds,' +
            ' in the middle of its shutdown',
          advice:
            `write terminationGracePeriodSeconds: ${Math.ceil(sleep.seconds) + 30},` +
            ' which covers the sleep and the shutdown of the process',
        }),
      ];
    });
  },
});

/** Deletes data. The hook of helm/charts/incubator/etcd did this, and removed the member, at each restart. */
const DELETION = /rm\s+-[^\Wr]*r\w*\s+(?!\/(?:tmp|run|var\/run|dev)\b)\/\S+/;

const LEAVE_PATTERNS = [...ENGINES.flatMap(({ leaveCommand }) => leaveCommand ?? []), DELETION];
const LEAVE_COMMANDS = LEAVE_PATTERNS.map((pattern) => inSequence(/\b/, pattern));

/** The command in the hook after which the member does not come back with its data. */
function leaveCommandIn(container: Container): string | undefined {
  const script = (container.lifecycle?.preStop?.exec?.command ?? []).join(' ');
  // A script that reads the number of replicas can tell a scale-down from a restart.
  if (/replicas/i.test(script)) return undefined;
  const matches = LEAVE_COMMANDS.map((pattern) => pattern.exec(script)).filter((match) => match !== null);
  const [first] = matches.sort((a, b) => a.index - b.index);
  return first && maskText(first[0].replace(/\s+/g, ' '));
}

interface Sleep {
  readonly seconds: number;
  /**
   * Whether the hook begins with the sleep. Otherwise it may have stopped the process already, and then sleep until the
   * kubelet kills it.
   */
  readonly isFirst: boolean;
}

function sleepOf(container: Container): Sleep | undefined {
  const hook = container.lifecycle?.preStop;
  const seconds = hook?.sleep?.seconds;
  if (typeof seconds === 'number') return { seconds, isFirst: true };
  const command = hook?.exec?.command ?? [];
  // The argument after `sh -c`, `bash -ec` and the like is a script; otherwise the words are the command.
  const script = command.length > 2 && /^-[a-z]*c$/.test(command[1]) ? command[2] : command.join(' ');
  // The duration of loops and branches is unknown.
  if (/\b(?:while|until|for|if|case)\b|\|\|/.test(script)) return undefined;
  const sleeps = [...script.matchAll(/(?:^|[\s;&(/])sleep\s+(\d+(?:\.\d+)?)([smh]?)(?![\w.])/g)];
  if (sleeps.length === 0) return undefined;
  const total = sleeps.reduce((sum, [, count, unit]) => sum + Number(count) * (SECONDS[unit] ?? 1), 0);
  return { seconds: total, isFirst: /^\s*(?:\/\S*\/)?sleep\s/.test(script) };
}

const SECONDS: { readonly [unit: string]: number } = { s: 1, m: 60, h: 3600 };
