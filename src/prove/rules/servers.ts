/** The running containers of a pod, with what is known about their images and what the manifests tell them. */
import { settingsIn } from './data-mounts';
import { type LocatedContainer, runningContainers } from './pods';
import { type Engine, engineOf } from '../../images';
import { type Start, startOf } from '../../images/container';
import { imageFactsOf } from '../../images/data-folders';
import type { ImageFacts, WrittenFolder } from '../../images/image';
import { settingOf, type Settings } from '../../images/settings';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';

export interface Server extends LocatedContainer {
  readonly engine: Engine;
  /** Absent for an image of another maker. */
  readonly facts?: ImageFacts;
  readonly start: Start;
  readonly settings: Settings;
}

/** Whether the command line has the name of a program of the server. */
export const namesServer = ({ engine: { programs = [] }, settings: { command } }: Server): boolean =>
  command.split(/[\s/;]/).some((word) => programs.includes(word));

/** Without containers that use the image of a server for something else, such as a backup beside it. */
export function serversOf(subject: Pods, manifests: Manifests): Server[] {
  const all = runningContainers(subject).flatMap(({ container, path }): Server[] => {
    const engine = engineOf(container);
    if (engine === undefined) return [];
    const settings = settingsIn(subject, manifests, container);
    return [{ container, path, engine, facts: imageFactsOf(container), start: startOf(container, engine), settings }];
  });
  return all.filter(
    (server) =>
      server.start !== 'script' ||
      namesServer(server) ||
      (server === all.find(({ engine }) => engine === server.engine) &&
        !all.some(({ engine, start }) => engine === server.engine && start !== 'script')),
  );
}

/** The folders beside the data that a server writes to with its settings. */
export const writtenFolders = ({ facts, start, settings }: Server): WrittenFolder[] =>
  (facts?.writes ?? []).filter(
    ({ movedBy, hasFiles }) =>
      // It is the entry point that changes the files of the image.
      settingOf(settings, movedBy) === undefined && (start === 'entry point' || hasFiles !== true),
  );
