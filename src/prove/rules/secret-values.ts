import { containersOf, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { typed } from '../../manifest/api/typed';
import { configNamed } from '../../subject/names/configs';
import { variablesFromSecrets } from '../../subject/settings';

const id = 'hygiene/secret-values';

/** One line with its end. A certificate has several lines, and a document in JSON may end as it likes. */
const ENDS_WITH_BREAK = /^[^\n{[][^\n]*\n$/;

/** Only variables: programs that read a password from a file usually remove the line break. */
export const secretValues = workloadRule({
  id,
  title: 'no variable from a Secret ends with a line break',
  aboutStart: true,
  check: (subject, manifests) => {
    const broken = containersOf(subject)
      .flatMap(({ container }) => variablesFromSecrets(container, { set: subject.manifest, manifests }))
      .filter(({ value }) => ENDS_WITH_BREAK.test(value));
    return [...Map.groupBy(broken, ({ secret, key }) => `${secret}/${key}`).values()].map(([{ name, secret, key }]) => {
      const { raw, at } = configNamed(manifests, subject.namespace, 'Secret', secret)!;
      const isText = typed(raw, 'Secret').stringData?.[key] !== undefined;
      return {
        rule: id,
        severity: 'warning',
        message: `${name} of ${workloadTitle(subject)} ends with a line break, from key ${key} of Secret ${secret}`,
        reason: 'some programs keep it as a part of the value and others drop it, so that a login fails',
        advice:
          'if a server has stored it, change it there too; ' +
          (isText
            ? 'write it in quotes or after |-, not after |'
            : 'encode it with printf %s or echo -n, or write it under stringData'),
        where: at(isText ? 'stringData' : 'data', key),
      };
    });
  },
});
