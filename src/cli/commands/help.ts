/** The texts below the options of a command in its `--help`. The options themselves stand in commands.ts. */
import { diagnosePipe } from '../../diagnose/live/kinds';
import { EXIT } from '../../manifest/exit-code';

type Meanings = { readonly [code in keyof typeof EXIT]?: string };

const exitCodes = (meanings: Meanings): string => {
  const lines = Object.entries(meanings).map(
    ([code, meaning]) => `  ${String(EXIT[code as keyof Meanings]).padEnd(4)}${meaning}\n`,
  );
  return `Exit codes:\n${lines.join('')}`;
};

export const PROVE_EXIT_CODES = exitCodes({
  passed: 'nothing fails',
  failed: 'something has to change, and is not accepted',
  unreadable: 'usage error or unreadable input',
  inconclusive: 'not everything could be decided or rendered',
  internal: 'an error in cdk8s-stateful itself',
});

export const PLAN_EXIT_CODES = exitCodes({
  passed: 'no finding fails, or each is accepted',
  failed: 'something is refused, gets stuck or loses data, and is not accepted',
  unreadable: 'usage error or unreadable input',
  inconclusive: 'inconclusive: a StatefulSet is too large for the model, or cannot be rendered',
});

export const DIAGNOSE_EXIT_CODES = exitCodes({
  passed: 'nothing is stuck',
  failed: 'a workload is stuck or about to lose data, or a promise does not hold',
  unreadable: 'usage error or unreadable input',
  inconclusive: 'undecided: the input does not show enough',
});

export const VERIFY_EXIT_CODES = exitCodes({
  passed: 'every statement holds',
  failed: 'a statement is wrong, or the certificate is about other manifests',
  unreadable: 'usage error, or not a certificate of this format',
  inconclusive: 'nothing is wrong, but the checker does not know a statement, or there is none about a StatefulSet',
});

/** The command that pipes live objects into `diagnose`. */
export const DIAGNOSE_PIPE = diagnosePipe();

export const DIAGNOSE_EXAMPLE = `Example:
  ${DIAGNOSE_PIPE}
`;

export const ADOPT_PIPE = 'helm get manifest RELEASE | npx --no cdk8s-stateful adopt';

export const ADOPT_EXAMPLE = `Example:
  ${ADOPT_PIPE}
`;

export const ADOPT_EXIT_CODES = exitCodes({
  passed: 'the construct and the steps are written',
  failed: 'they are written, but `plan` finds a reason not to take the steps',
  unreadable: 'usage error, unreadable input, or no safe way is known',
  inconclusive: 'they are written, but the steps are untested for such a release',
});
