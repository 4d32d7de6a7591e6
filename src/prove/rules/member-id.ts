import { isPrepared } from './data-mounts';
import { found, maxReplicas } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';
import { type Server, serversOf } from './servers';
import type { MemberId } from '../../images/engine';
import { holds } from '../../images/fact';
import { type Setting, settingOf } from '../../images/settings';
import { OWN } from '../../subject/names/environment';

const id = 'hygiene/member-id';

/** All pods of a set have one template, so a value that is written in it is the same for all. */
export const memberId: StaticRule = {
  id,
  title: 'every member has an id of its own',
  aboutStart: true,
  check: (subject, manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      const { settings, start } = server;
      const { memberId: fact, lastingSettings = [] } = server.engine;
      if (fact === undefined || maxReplicas(subject, manifests) < 2 || !holds(fact, settings.everything)) return [];
      const written = settingOf(settings, fact.settings);
      const isFinal = start !== 'script' && !isPrepared(subject, server.container, 'any');
      const unset = isFinal && settings.isWhole && server.facts !== undefined ? fact.unset : undefined;
      const setting = written ?? { name: fact.settings[0], value: unset, in: 'variables' };
      if (!isLiteral(setting.value) || (!isFinal && mayReplace(server, setting))) return [];
      const advice = adviceFor(fact, setting);
      return [
        found(id, subject, server.path, {
          severity: isFinal && written !== undefined ? 'error' : 'warning',
          message:
            `all members of StatefulSet ${subject.name} have the same id:` +
            ` ${setting.name} is ${setting.value}${written === undefined ? ' by default' : ''}`,
          reason: fact.why,
          advice: lastingSettings.some(({ name }) => name.test(setting.name)) ? ifRunning('move', advice) : advice,
        }),
      ];
    }),
};

/** Not the name of the pod, a reference to a variable, or a placeholder of a template. */
export const isLiteral = (value: string | undefined): boolean =>
  value !== undefined && value !== '' && !value.includes(OWN) && !/[$`{%<]|HOSTNAME|POD_NAME/.test(value);

/** A script can override a variable, and edit a copy of a file. */
const mayReplace = ({ settings: { text }, start }: Server, setting: Setting): boolean =>
  setting.in === 'lines' || (start === 'script' && /hostname|ordinal|pod.?(?:name|index)|\.sh\b/i.test(text));

function adviceFor({ from }: MemberId, { name, in: place }: Setting): string {
  const fieldPath = from === 'name' ? 'metadata.name' : '"metadata.labels[\'apps.kubernetes.io/pod-index\']"';
  const variable = (called: string): string =>
    `env: [{name: ${called}, valueFrom: {fieldRef: {fieldPath: ${fieldPath}}}}]`;
  if (from === 'ordinal + 1')
    return `compute it from the ordinal in a start script: $((\${HOSTNAME##*-} + 1)) for ${name}`;
  if (from === 'own address') {
    return 'use $(POD_NAME) for the host in it, and define POD_NAME above it from metadata.name';
  }
  return place === 'variables'
    ? `write ${variable(name)}`
    : `write ${variable('MEMBER_ID')}, and pass $(MEMBER_ID) for ${name}`;
}
