/** The kind of request with which a tool updates an object. */
import { type Applier, helmReleaseSpec } from '../../manifest/applier';
import type { Sentence } from '../../manifest/diagnostic';
import type { Situation } from './conditions';
import { ACTOR, withReason } from './names';
import { ARGO_SERVER_SIDE } from './apply-rows';
import { decide } from './table';

/** `kubectl apply`, `kubectl apply --server-side` and `kubectl replace`, or a tool's equivalent. */
export type ApplyMethod = 'client-side' | 'server-side' | 'replace';

export interface Sending {
  readonly method: ApplyMethod;
  /** The tool and its setting, such as `Flux applies on the server side`. */
  readonly description: Sentence;
  /** The way to get another method, if a setting asks for this one. */
  readonly advice?: Sentence;
}

/** The method of the plan, and a second one if the repository does not show which of them the tool uses. */
export interface Methods {
  readonly assumed: Sending;
  readonly possible?: Sending;
}

export const CLIENT_SIDE: Sending = { method: 'client-side', description: 'it is applied on the client side' };

const serverSide = (actor: string, reason = ''): Sending => ({
  method: 'server-side',
  description: withReason(`${actor} applies on the server side`, reason),
});

const replacement = (actor: string, setting: string): Sending => ({
  method: 'replace',
  description: `${actor} replaces the whole object (${setting})`,
  advice: `remove ${setting}`,
});

/** Helm 4 upgrades a release in the way in which it was installed, and Helm 3 installed on the client side. */
const HELM_AUTO: Methods = {
  assumed: CLIENT_SIDE,
  possible: serverSide('Helm', 'the default for releases that Helm 4 has installed'),
};

export function applyMethods(situation: Situation): Methods {
  const { applier } = situation;
  if (applier?.tool === 'kubectl') return { assumed: CLIENT_SIDE };
  if (applier?.tool === 'Flux Kustomization') return { assumed: serverSide('Flux') };
  if (applier?.tool === 'Flux HelmRelease') return helmReleaseMethods(applier);
  // If the tool is not known, an annotation for Argo CD is taken as a sign of it.
  const decision = decide('synced', applier?.tool ?? 'Argo CD', situation);
  if (decision?.effect === 'replaces') return { assumed: replacement(ACTOR[decision.tool], decision.reason) };
  if (applier?.tool === 'Helm') return HELM_AUTO;
  const option = ARGO_SERVER_SIDE.find(situation);
  if (option !== undefined) return { assumed: serverSide('Argo CD', option) };
  if (applier !== undefined) return { assumed: CLIENT_SIDE };
  return { assumed: CLIENT_SIDE, possible: serverSide('your tool', 'as Flux does') };
}

/** `force` counts only on the client side (helm-controller, internal/action/upgrade.go:Upgrade). */
function helmReleaseMethods(applier: Applier): Methods {
  const { install = {}, upgrade = {} } = helmReleaseSpec(applier);
  if (upgrade.serverSideApply === 'enabled') return { assumed: serverSide('Flux', 'upgrade.serverSideApply: enabled') };
  const onClient = upgrade.force ? replacement('Helm', 'upgrade.force: true') : CLIENT_SIDE;
  if (upgrade.serverSideApply === 'disabled' || install.serverSideApply === false) return { assumed: onClient };
  if (install.serverSideApply === true) return { assumed: serverSide('Flux', 'install.serverSideApply: true') };
  if (!upgrade.force) return HELM_AUTO;
  const description = `the release was installed on the client side, so that ${onClient.description}`;
  return { assumed: CLIENT_SIDE, possible: { ...onClient, description } };
}
