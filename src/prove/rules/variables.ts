import { containersOf, found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { serversOf } from './servers';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';
import { environmentOf } from '../../subject/names/environment';

const id = 'hygiene/variables';

/** Fields of the downward API from which host names and addresses are built. */
const MAKES_NAMES = /^(?:metadata\.(?:name|namespace)|status\.(?:podIPs?|hostIPs?)|spec\.nodeName)$/;

export const variables = workloadRule({
  id,
  title: 'every $(VARIABLE) is defined before it is used',
  check: (subject, manifests) => [...unexpanded(subject, manifests), ...ofOtherImages(subject, manifests)],
});

/** A script may pass such a variable on. */
const ofOtherImages = (subject: Pods, manifests: Manifests): Diagnostic[] =>
  serversOf(subject, manifests).flatMap(({ container, path, facts, start, settings }) =>
    Object.entries(start === 'script' || !settings.hasAllConfigMaps ? {} : (facts?.ignores?.variables ?? {}))
      .filter(([ignored, own]) => settings.variables.has(ignored) && !settings.variables.has(own))
      .map(([ignored, own]) =>
        found(id, subject, [...path, 'env'], {
          severity: 'warning',
          message: `${container.image} in ${workloadTitle(subject)} does not read ${ignored}`,
          reason: 'that variable belongs to another image, so the server keeps its default',
          advice: `rename it to ${own}`,
        }),
      ),
  );

const unexpanded = (subject: Pods, manifests: Manifests): Diagnostic[] =>
  containersOf(subject).flatMap(({ container, path }) =>
    environmentOf(container, { set: subject.manifest, manifests }).unexpanded.map((reference) => {
      const { index, name: used, definedAt } = reference;
      const { env = [] } = container;
      const source = definedAt === undefined ? {} : (env[definedAt].valueFrom ?? {});
      const isName = MAKES_NAMES.test(source.fieldRef?.fieldPath ?? '');
      return found(id, subject, [...path, 'env', index, 'value'], {
        severity: isName ? 'error' : 'warning',
        message:
          `$(${used}) is not replaced in ${env[index].name} of ${workloadTitle(subject)}:` +
          ` ${definedAt === undefined ? 'no variable has that name' : 'it is defined further down'}`,
        reason: 'the kubelet replaces a variable only if it is defined above the place where it is used',
        advice:
          definedAt === undefined
            ? `define ${used} above ${env[index].name}, or write $$(${used}) if the text is meant`
            : `move ${used} above ${env[index].name}`,
      });
    }),
  );
