/**
 * The objects that each tool creates, replaces, prunes, uninstalls and keeps. For one tool and one event, the first
 * row whose conditions are all met decides. docs/reference/tools.md is generated from the rows, and test/tools has a
 * trial with the real tool for each.
 */
import { INSTALL, LARGE, REFUSED, SYNCED } from './apply-rows';
import type { Situation } from './conditions';
import { DROPPED, RECONFIGURED, REMOVED, UNINSTALLED } from './deletion-rows';
import type { Controller, Event, Row } from './row';
import type { Applier } from '../../manifest/applier';

export const TABLE: { readonly [E in Event]: readonly Row<E>[] } = {
  synced: SYNCED,
  refused: REFUSED,
  install: INSTALL,
  large: LARGE,
  dropped: DROPPED,
  removed: REMOVED,
  reconfigured: RECONFIGURED,
  uninstalled: UNINSTALLED,
};

export interface Decision<E extends Event> extends Row<E> {
  readonly tool: Controller;
  /** The marks and settings that decide, as they are written. Empty for the default of the tool. */
  readonly reason: string;
}

export function decide<E extends Event>(event: E, tool: Controller, situation: Situation): Decision<E> | undefined {
  for (const row of TABLE[event]) {
    if (!row.tools.includes(tool)) continue;
    const found = row.when.map(({ find }) => find(situation));
    if (!found.includes(undefined))
      return { ...row, tool, reason: found.filter((candidate) => candidate !== '').join(' and ') };
  }
  return undefined;
}

export const controllerOf = (applier: Applier): Controller =>
  applier.object.kind === 'ApplicationSet' ? 'ApplicationSet' : applier.tool;
