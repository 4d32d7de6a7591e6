/** Names of pods in the texts that a pod reads. */
import { OWN } from './environment';
import type { PodText } from './texts';
import { linear } from '../../manifest/linear';

/** A name of the form SET-N, with its domain. */
export interface PodName {
  /** The name as written, with 0 for the ordinal of the pod that reads it. */
  readonly written: string;
  readonly set: string;
  /** Absent if the ordinal is computed when the pod runs. */
  readonly ordinals?: readonly [first: number, last: number];
  /** Whether it is the name of the pod that reads it. */
  readonly isOwn: boolean;
  /** The labels after the first: a Service, its namespace, svc and the domain of the cluster. */
  readonly domain: readonly string[];
  /** Whether it is certainly used as a host, and not for a file or a member. */
  readonly isHost: boolean;
  readonly in: PodText;
}

/** A number, the pod's own ordinal, a range as in MinIO and shells, or an expression of a shell. */
const ORDINAL = `\\d+|${OWN}|\\{\\d+\\.{2,3}\\d+\\}|\\$\\{[^}\\s]{0,100}\\}|\\$\\(\\([^)]{0,100}\\)\\)|\\$\\w+`;
const POD_NAME = new RegExp(
  `(?<![\\w.$-])([a-z0-9](?:[a-z0-9-]*[a-z0-9])?)-(${ORDINAL})((?:\\.[a-z][a-z0-9-]*)*)(?![\\w-]|\\.\\w)`,
  'g',
);

/** Variables and options that hold hosts. */
const HOLDS_HOSTS = /(?:seeds?|hosts?|hostnames?|join|peers|servers|addr(?:ess(?:es)?)?|replicas?_of)$/i;
const OPTION = /(?:^|\s)-{1,2}([\w.-]+)[= ]["']?(?:[^\s"']*,)?$/;

/** The name of a file or a key, such as `/brokers/db-0.db:8080`. Not the host of a URL, nor of `rs0/db-0.db`. */
const IN_PATH = /(?:^|[\s"'=])\/(?!dev\/tcp\/)[\w./-]*(?<=\w\/)$/;

/** Whether the name is in a sentence that a script prints, and does not write to a file or pass on. */
const isPrinted = (before: string, rest: string): boolean =>
  linear(/(?:^|[\n;])\s*echo "[A-Za-z]+ [^"\n]*$/).test(before) && /^[^"\n]*"\s*(?:;|\n|$)/.test(rest);

export function podNamesIn(text: PodText): PodName[] {
  return [...text.text.matchAll(POD_NAME)].flatMap((match) => {
    const [all, set, ordinal, domain] = match;
    const before = text.text.slice(Math.max(0, match.index - 200), match.index);
    if (IN_PATH.test(before) || isPrinted(before, text.text.slice(match.index, match.index + 400))) return [];
    const after = text.text.slice(match.index + all.length, match.index + all.length + 2);
    const numbers = ordinal.match(/^\{?(\d+)(?:\.+(\d+)\})?$/);
    const option = OPTION.exec(before)?.[1] ?? '';
    return {
      written: all.replaceAll(OWN, '0'),
      set,
      ...(numbers === null ? {} : { ordinals: [Number(numbers[1]), Number(numbers[2] ?? numbers[1])] as const }),
      isOwn: ordinal === OWN,
      domain: domain.split('.').slice(1),
      isHost:
        /(?::\/\/|@)$/.test(before) ||
        /^:[\d$]/.test(after) ||
        (HOLDS_HOSTS.test(text.key) && !(domain === '' && text.mayBeCompleted)) ||
        HOLDS_HOSTS.test(option),
      in: text,
    };
  });
}
