/** The shape of the facts about one image of a server. */
import type { Condition, Fact, SettingNames, SinceRelease } from './fact';

/** `source` is the source for the user and the folders. `since` has the facts that changed in a later release. */
export interface ImageFacts extends VersionFacts, Fact {
  /** Matches the image without registry and tag, such as `library/postgres` (see `repositoryOf`). */
  readonly repository: RegExp;
  /** An image that these facts are about. The tests try each fact with it. */
  readonly example: string;
  readonly since?: SinceRelease<Partial<VersionFacts>>;
  readonly amd64Only?: Amd64Only;
  /** Matches tags that move to the next release of Debian, which the data do not survive unharmed. */
  readonly movingTag?: Fact & { readonly matches: RegExp; readonly why: string; readonly suffix: string };
}

export interface VersionFacts {
  readonly folders: readonly DataFolder[];
  /** WORKDIR, if a data folder is relative to it. */
  readonly workingDir?: string;
  /** The folder with the configuration. A file that is mounted there may name another data folder. */
  readonly configuration?: string;
  /** Matches command lines that name a configuration file. */
  readonly configuredBy?: RegExp;
  /** The entry point chooses the data folder, not the server. With a `command`, it does not run. */
  readonly entryPointDecides?: true;
  /** The user that runs the server. */
  readonly user?: number;
  /** The same for tags with `alpine`, if it is another number there. */
  readonly alpineUser?: number;
  /** The entry point starts as root and gives the data folder to the user. Otherwise the volume needs an `fsGroup`. */
  readonly startsAsRoot?: true;
  /** The server does not start on a new ext4 volume, because the folder `lost+found` is in it. */
  readonly wantsEmpty?: Condition & {
    readonly why: string;
    /** The variable that moves the data to a folder below the mount, if there is one. */
    readonly variable?: string;
  };
  /**
   * The server refuses a data folder that belongs to another user, or that its group can write to. The entry point
   * resets the mode.
   */
  readonly privateFolder?: Fact & {
    /** Matches scripts that start the server. */
    readonly startedBy: RegExp;
    /** The error of the server for such a mode. */
    readonly error: string;
  };
  /** The server keeps its data in a subfolder with its own name, so it starts empty under another name. */
  readonly folderPerName?: Fact &
    Condition & {
      /** The variables with the name. A name without `@` gets the host name of the pod. */
      readonly variables: readonly string[];
      /** The name without them. Absent if it has the host name. */
      readonly unset?: string;
    };
  /** The data folder of older versions. The server does not start if a volume is mounted there. */
  readonly refuses?: string;
  /** Why images of other makers do not start on its data. */
  readonly onlyItsOwn?: string;
  /** The folders beside the data that it has to write to. */
  readonly writes?: readonly WrittenFolder[];
  /** Variables without which the entry point ends. */
  readonly requires?: readonly RequiredVariable[];
  /** Values with which the entry point ends on an empty volume. */
  readonly refusesValues?: readonly RefusedValue[];
  /** The variables of a related image, which this image does not read, and its own variables for the same. */
  readonly ignores?: Fact & { readonly variables: { readonly [ignored: string]: string } };
}

/** A folder in which an image keeps data. */
export interface DataFolder {
  /** `{major}` stands for the major version. May be relative to the working folder. Empty without a default. */
  readonly path: string;
  /**
   * The folder that the Dockerfile declares with VOLUME. Unless something is mounted at or below it, containerd gives
   * each container a new, empty volume there, which hides whatever is mounted above.
   */
  readonly volume?: string;
  /** The kind of data in it, if there are several folders. */
  readonly holds?: string;
  /** The settings that name another folder. */
  readonly movedBy?: SettingNames;
  /** Matches a command line that has the folder as an argument, which is the capture group. */
  readonly argument?: RegExp;
  /** Another default under a condition. */
  readonly otherwise?: Condition & { readonly path: string; readonly volume?: string; readonly when: string };
  /** The setting that moves the data to `{path}`, for images whose default folder is no good mount path. */
  readonly toMove?: string;
}

export interface WrittenFolder extends Fact {
  readonly path: string;
  /** Such as `its socket and lock file`. */
  readonly what: string;
  /** The settings with which it writes elsewhere. */
  readonly movedBy?: SettingNames;
  /** The image has files there that an empty volume would hide. */
  readonly hasFiles?: true;
  /** It changes the files that are there, so none of them may be mounted read-only. */
  readonly changesAll?: true;
}

export interface RequiredVariable extends Fact, Condition {
  /** One of them is enough, also with `_FILE` at its end. The first is the one to advise. */
  readonly oneOf: readonly string[];
  /** The value to advise. Absent for a secret. */
  readonly value?: string;
  /** The error of the entry point. */
  readonly error: string;
}

export interface RefusedValue extends Fact {
  readonly variable: string;
  readonly value: RegExp;
  readonly why: string;
  readonly instead: string;
}

/** The image is not built for other processors. */
export interface Amd64Only extends Fact {
  /** The first release that is built for arm64 too. Absent if there is none so far. */
  readonly before?: string;
  /** Matches earlier tags that are. */
  readonly except?: RegExp;
}
