/**
 * `$(NAME)` in a user's setting. The kubelet expands it if the container has that variable, and leaves it as text
 * otherwise, so it also works with `envFrom` and with patches after synthesis. Only references to variables that the
 * user did not give have to be escaped.
 */
import { ApiObject } from 'cdk8s';
import * as kplus from '../../kplus';
import { editRendered } from '../../render/phases';
import { Container, containersOf, containersOfConstruct, requirePod, Variable } from '../../render/workloads';
import { warn } from '../../validation/refuse';
import { literal } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

const REFERENCE = /(?<!\$)\$\(([\w.-]+)\)/g;
const ESCAPED_REFERENCE = /(?<!\$)\$\$\(([\w.-]+)\)/g;
/** Every container has these, also without service links. */
const KUBELET_VARIABLE = /^KUBERNETES_(SERVICE_(HOST|PORT)|PORT)/;

type Settings = { readonly [name: string]: string };
type Variables = { readonly [name: string]: kplus.EnvValue };

/** The names that `userText` has escaped in each workload. */
const escapedNames = new WeakMap<StatefulWorkload, string[]>();

export function referencedNames(text = ''): string[] {
  return [...String(text).matchAll(REFERENCE)].map(([, name]) => name);
}

/** Escapes a user's text for a container of a task, except its references to other variables than these. */
export function keepReferences(text: string, ownNames: readonly string[] = []): string {
  return restoreReferences(literal(text), (name) => !ownNames.includes(name) && !KUBELET_VARIABLE.test(name));
}

/** Escapes a user's text for an argument or a variable of a server. `expandUserVariables` restores its references. */
export function userText(workload: StatefulWorkload, text: string): string {
  escapedNames.set(workload, [...(escapedNames.get(workload) ?? []), ...referencedNames(text)]);
  return literal(text);
}

/** `userText` for each value. Programs in JavaScript may pass numbers and booleans. */
export function userSettings(workload: StatefulWorkload, settings: Settings = {}): Settings {
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, userText(workload, String(value))]));
}

/** Call it when the engine has added its containers: all later variables count as the user's. */
export function expandUserVariables(workload: StatefulWorkload): void {
  const containers = containersOfConstruct(workload);
  const ownVariables = new Map(containers.map((container) => [container, { ...container.env.variables }]));
  const ownNames = containers.flatMap(({ env }) => Object.keys(env.variables));
  const isOwn = (name: string): boolean => ownNames.includes(name) || KUBELET_VARIABLE.test(name);

  const set = ApiObject.of(workload);
  editRendered(set, 'expand', (json) => {
    const all = containersOf(requirePod(set, json));
    const server = all.find(({ name }) => name === containers[0].name);
    if (!server) return;
    const given = givenVariables(server, containers[0], ownVariables.get(containers[0])!);
    const isExpanded = (name: string): boolean => !isOwn(name) || hasVariable(given, name);
    const escaped = escapedNames.get(workload) ?? [];
    for (const name of escaped.filter((each) => !isExpanded(each))) warnOfText(workload, name);
    const restore = (text: string) => restoreReferences(text, (name) => escaped.includes(name) && isExpanded(name));

    for (const [container, own] of ownVariables) {
      const rendered = all.find(({ name }) => name === container.name);
      if (!rendered) continue;
      const settings = (rendered.env ?? []).filter(({ name, value }) => name in own && typeof value === 'string');
      for (const setting of settings) setting.value = restore(setting.value!);
      rendered.args &&= rendered.args.map(restore);
      const texts = [...(rendered.args ?? []), ...settings.map(({ value }) => value)];
      const needed = texts.flatMap((text) => referencedNames(text)).filter(isExpanded);
      if (rendered !== server) copyVariables(server, rendered, needed);
      for (const setting of settings) moveBelowReferences(rendered.env!, setting, isExpanded);
    }
  });
}

function restoreReferences(text: string, isExpanded: (name: string) => boolean): string {
  return text.replace(ESCAPED_REFERENCE, (escaped, name) => (isExpanded(name) ? `$(${name})` : escaped));
}

function hasVariable(variables: readonly Variable[] = [], wanted: string): boolean {
  return variables.some(({ name }) => name === wanted);
}

/** The variables that the user has added, replaced, or defined a second time with a patch. */
function givenVariables({ env = [] }: Container, container: kplus.Container, own: Variables): Variable[] {
  return env.filter(
    ({ name }, index) =>
      !(name in own) || own[name] !== container.env.variables[name] || hasVariable(env.slice(0, index), name),
  );
}

/** An init container that runs with the settings of the server needs the same variables. */
function copyVariables(server: Container, target: Container, names: readonly string[]): void {
  const missing = new Set(names.filter((name) => !hasVariable(target.env, name)));
  const copies: Variable[] = [];
  // Backwards, because a variable may refer to earlier ones.
  for (const variable of [...(server.env ?? [])].reverse()) {
    if (!missing.delete(variable.name)) continue;
    copies.unshift({ ...variable });
    for (const name of referencedNames(variable.value)) {
      if (!hasVariable(target.env, name)) missing.add(name);
    }
  }
  if (copies.length > 0) target.env = [...(target.env ?? []), ...copies];
  if (missing.size > 0 && server.envFrom) target.envFrom ??= structuredClone(server.envFrom);
}

/** In the value of a variable, the kubelet expands only the variables above it. */
function moveBelowReferences(env: Variable[], setting: Variable, isExpanded: (name: string) => boolean): void {
  const names = env.map(({ name }) => name);
  const last = Math.max(
    ...referencedNames(setting.value)
      .filter(isExpanded)
      .map((name) => names.indexOf(name)),
  );
  const index = env.indexOf(setting);
  if (last <= index) return;
  env.splice(index, 1);
  env.splice(last, 0, setting);
}

function warnOfText(workload: StatefulWorkload, name: string): void {
  warn(
    workload,
    `a setting has $(${name})`,
    'you did not give the server that variable, so it stays text',
    `If you mean a value, add the variable: workload.containers[0].env.addVariable('${name}', ...)`,
  );
}
