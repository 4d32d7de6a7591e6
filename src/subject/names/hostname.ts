/** Scripts that take the hostname for the name of their pod. */
import type { SetContext } from './environment';
import { type PodText, textsOfPod } from './texts';
import { allContainers } from '../../manifest/workloads';

/** Stands for the hostname in a script. */
const HOST = '<hostname>';

/** Without `hostname -i`, which prints an address. */
const COMMAND = /(?:\$\(|`)(?:hostname(?: -[sf])?|uname -n|cat \/etc\/hostname)(?:[)`]|(?= ?\|))/g;
const ALIAS = /\b(\w+)="?<hostname>"?(?=[;\n]| [^|]|$)/g;
const VARIABLE = /\$\{?(\w+)\}?/g;

/** After the hostname: an expansion, a match or a filter that cuts out the ordinal, or a comparison with one. */
const TAKES_ORDINAL = [
  /^(?:##?[\w*-]*-\}|: -1|\/\/?[\w*-]*-\/?\})/,
  /^"? (?:=~|[=!]?=) \S*-\(?(?:\d|\[0-9\])/,
  /^"? ?\|.*(?:-[dF] ?['"]?-|\[\^?0-9\]|\.\*-|\[\^-\])/,
];

/** The first such script of pods on the network of their node, where the hostname is not that name. */
export function findHostnameAsPodName(context: SetContext): PodText | undefined {
  const { serviceName, template } = context.set.object.spec;
  const isGiven = allContainers(template.spec).some(({ env = [] }) => env.some(({ name }) => name === 'HOSTNAME'));
  const isUsedAsPodName = (rest: string): boolean =>
    TAKES_ORDINAL.some((pattern) => pattern.test(rest)) || /^\.([\w-]+)/.exec(rest)?.[1] === (serviceName ?? '');
  return textsOfPod(context).find(({ text }) => {
    const direct = mark(text.replace(COMMAND, HOST), new Set(isGiven ? [] : ['HOSTNAME']));
    const aliases = new Set([...direct.matchAll(ALIAS)].map(([, name]) => name));
    return mark(direct, aliases).split(HOST).slice(1).some(isUsedAsPodName);
  });
}

const mark = (script: string, variables: ReadonlySet<string>): string =>
  script.replace(VARIABLE, (written, name: string) => (variables.has(name) ? HOST : written));
