import { withFailureMessage } from './exec';
import { type InNamespace, kubectlIn } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { inProse } from '../../base/format';
import type { MovedPassword } from '../translate/passwords';

/** Prints the entry of a patch, or nothing once the variable is a reference. YAML reads the quotes of Go. */
const entryOf = ({ list, container, variable, key }: MovedPassword): string =>
  `{{range .spec.template.spec.${list}}}{{if eq .name "${container}"}}{{range .env}}` +
  `{{if and (eq .name "${variable}") .value}}"${key}": {{printf "%q" .value}}, {{end}}{{end}}{{end}}{{end}}`;

/** The values pass from one kubectl to another, so they are in no file, command line or terminal. */
export function copyPasswordSteps(place: InNamespace, passwords: readonly MovedPassword[]): Step[] {
  return [...Map.groupBy(passwords, ({ secret }) => secret)].map(([secret, own]) => {
    const [{ workload }] = own;
    const patch = `go-template=stringData: { ${own.map(entryOf).join('')}}`;
    const missing = own.map(({ key }) => `{{if not (index .data "${key}")}}missing{{end}}`).join('');
    const check = kubectlIn(place, [
      'get',
      'secret',
      secret,
      '-o',
      `go-template={{if .data}}${missing}{{else}}missing{{end}}`,
    ]);
    return {
      words:
        `Copy ${inProse(own.map(({ variable }) => variable))} from ${workload.kind} ${workload.name} to the Secret ` +
        `${secret}, and keep a copy of that Secret. Of the files, only back.yaml has these values: do not commit it.`,
      commands: [
        `{ ${kubectlIn(place, ['get', 'secret', secret])} || ${kubectlIn(place, ['create', 'secret', 'generic', secret])}; }`,
        `${kubectlIn(place, ['get', workload.kind.toLowerCase(), workload.name, '-o', patch])} | ` +
          kubectlIn(place, ['patch', 'secret', secret, '--patch-file', '/dev/stdin']),
        withFailureMessage(`test -z "$(${check})"`, `${workload.name} is not as in the input.`),
      ],
    };
  });
}
