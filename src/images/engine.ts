/** The shape of an entry: facts about a server program that hold in all of its images. */
import type { Condition, Fact, SettingNames, SinceRelease } from './fact';
import type { DataFolder, ImageFacts } from './image';
import type { ReadinessModel } from '../cluster/problem';
import type { Runbook } from '../manifest/diagnostic';

export type { DataFolder, ImageFacts };

/** A server program, recognized by the name of its image. Facts that differ from image to image are in `images`. */
export interface Engine extends Membership, Data, Needs {
  readonly name: string;
  /** Last parts of image names: `postgres` recognizes `docker.io/library/postgres:17` (see `isImageOf`). */
  readonly imageNames: readonly string[];
  /** Matches containers that run it in an image of any name, as `containerText` writes them. */
  readonly recognizedBy?: RegExp;
  /** The names of its executables, if they are not among `imageNames`. */
  readonly programs?: readonly string[];
  readonly images?: readonly ImageFacts[];
  /** The source of its probes, ports and membership. */
  readonly source?: string;
  /** A command line by which another entry applies, and that entry: Redis can run as a cluster. */
  readonly mode?: { readonly option: RegExp; readonly engine: Engine };
}

/** How servers form a cluster. */
interface Membership {
  /**
   * The needs of each kind of probe. The first matching row decides; a probe that matches none needs
   * no other member. Absent if nobody has checked this program yet.
   */
  readonly probes?: readonly ProbeRow[];
  /** Cases in which the replicas of a set do not vote with each other. No probe then needs a majority of them. */
  readonly withoutPeers?: readonly (Condition & { readonly why: string; readonly unlessClaims?: true })[];
  /** When writes need a majority of the members. Absent if there is no quorum, or if it depends on the stored data. */
  readonly quorum?: Condition;
  /** Matches settings, also in files, with which each member votes until it is removed. Only `plan` reads it. */
  readonly votesWith?: Fact & { readonly setting: RegExp };
  /** The replicas keep no list of members, so any of them can go. */
  readonly leavesFreely?: true;
  /** Members find each other by IP address, not by DNS name. */
  readonly byAddress?: true;
  /** Members store the addresses of the pods, whatever their settings say, unless the manifests match `unless`. */
  readonly storesAddresses?: Fact & { readonly file: string; readonly repair: string; readonly unless: RegExp };
  /** The address that the other members store for a member, so that it must outlive the pod. */
  readonly peerAddress?: Fact & Condition & { readonly settings: RegExp };
  /** The operations that fail while members of two release series run together. */
  readonly mixedSeries?: Fact & Condition & { readonly why: string; readonly first: string };
  /** One member, the primary, takes all writes. */
  readonly oneWriter?: true;
  /** The members choose the primary themselves. `onlyPrimary` matches probes that fail on all others. */
  readonly failsOver?: {
    readonly onlyPrimary: RegExp;
    readonly instead: { readonly readiness: string; readonly liveness: string; readonly port: number };
  };
  /** Ports for clients, the usual one first. */
  readonly clientPorts?: { readonly [purpose: string]: number };
  /** The settings that move the usual port, and further ports that are open without a setting. */
  readonly listens?: Fact & { readonly settings: SettingNames; readonly also?: readonly number[] };
  /** The command without which the members form no cluster. `matches` finds it, or a program that runs it. */
  readonly formedBy?: Fact & Condition & { readonly command: string; readonly matches: RegExp };
  /** Ports for traffic between members. They open before the server accepts clients. */
  readonly memberPorts?: { readonly [purpose: string]: number };
  /**
   * Matches manifests whose replicas share their data: an option, a variable or a script that sets up replication.
   * Without a match, each replica is a separate server. Absent if members find each other on their own, or if nobody
   * has checked this program yet.
   */
  readonly replicates?: RegExp;
  /**
   * A fixed list of members, such as `etcd-0=http://etcd-0.etcd:2380`. A replica that is missing from it cannot join.
   */
  readonly members?: {
    /** The option or variable with the list. */
    readonly names: RegExp;
    readonly why: string;
    readonly instead: string;
  };
  /** A setting whose value must differ from member to member. */
  readonly memberId?: MemberId;
  /** Variables with names of members that the server never looks up as they are written. */
  readonly nodeNames?: Fact & { readonly variables: readonly string[] };
  /** How to remove a member for good. Until then the others count on it. */
  readonly leave?: string;
  /** Whether a member that was scaled away joins again with its old claim. */
  readonly rejoins?: boolean;
  /** Matches the same command in a script. After it, a member does not come back with its data. */
  readonly leaveCommand?: RegExp;
  /** How to save the data of members that leave, if they hold data that the others do not have. */
  readonly moveData?: string;
  /** An event after which somebody has to act, unless the manifest matches `unless`. */
  readonly byHand?: Runbook & Fact & { readonly unless?: RegExp };
  /** The event of `byHand` is every start of a server, so that no restart repairs it. */
  readonly startsLocked?: true;
}

/** Facts about the data of a server. */
interface Data {
  /**
   * A database whose data must outlive the pod. Absent for caches, and for programs that may keep their data
   * elsewhere: only the author of the manifest knows whether those have data to keep.
   */
  readonly keepsData?: true;
  /** Settings by which the author of the manifest shows that such a program has data to keep. */
  readonly keepsDataIf?: Fact & Condition;
  /** Matches members of such a database that hold no data, such as nodes that only route requests. */
  readonly withoutData?: RegExp;
  /**
   * In any image, the server does not start on the files of another user, even if it may write to them. PostgreSQL
   * checks its folder (miscinit.c: checkDataDir), and Galera and WiredTiger open files with O_NOATIME (gu_fdesc.cpp,
   * os_fs.c).
   */
  readonly needsOwner?: Condition;
  readonly upgrades?: UpgradeRule;
  /** A related server whose data this one cannot read, from a release of that server on. */
  readonly refusesDataOf?: Fact & { readonly engine: string; readonly since: string; readonly why: string };
  /** Indexes are in the order of the image's C library. `unless` matches settings that choose another order. */
  readonly sortsByCLibrary?: Fact & { readonly why: string; readonly mend: string; readonly unless: RegExp };
  /** Settings that a standby must not have lower than its primary: it does not start, or stops. */
  readonly standbySettings?: Fact & {
    readonly names: readonly string[];
    /** Matches start scripts that raise them to the values of the primary. */
    readonly unless: RegExp;
  };
  readonly lastingSettings?: readonly LastingSetting[];
  readonly removedSettings?: readonly RemovedSetting[];
  /** The least time for a clean shutdown, and the consequence of less. */
  readonly shutdown?: Fact & { readonly seconds: number; readonly otherwise: string };
  /** Matches probes that fail while the server replays its log. Scripts are not judged. */
  readonly failsInRecovery?: RegExp;
  /** The trouble with its data on a network file system. */
  readonly onFileShares?: Fact & { readonly why: string };
}

/** The server's requirements of its container and its node. */
interface Needs {
  readonly preconditions?: readonly Precondition[];
  /** Numbers of copies that need as many members. Each names its property first, and then its variables. */
  readonly copies?: readonly (Fact & {
    readonly settings: SettingNames;
    readonly unset?: Condition & { readonly value: number };
    readonly why: string;
  })[];
  /** A list of the commands that the server answers. */
  readonly allowedCommands?: Fact & {
    readonly setting: string;
    /** Captures the list among the settings. */
    readonly list: RegExp;
    readonly unset: readonly { readonly image: RegExp; readonly value: string }[];
    /** The command that is allowed with any list. */
    readonly always: string;
    /** Captures the command of a probe that checks the answer. */
    readonly askedBy: RegExp;
  };
  /** Settings for memory that it takes and keeps. `-Xmx` is read for every image, and needs no row. */
  readonly memory?: readonly MemorySetting[];
  /** The Java heap if no `-Xmx` is given, and the variable for it. */
  readonly defaultHeap?: Fact & Condition & { readonly size: string; readonly variable: string };
  /** Settings above which it outgrows the 64 MiB that a container has in /dev/shm. */
  readonly sharedMemory?: Fact & Condition & { readonly above: readonly MemoryLevel[]; readonly why: string };
  /** The least `vm.max_map_count` of the node, and the variable with which any value will do. */
  readonly mapCount?: Fact &
    Condition & {
      readonly least: number;
      readonly instead: { readonly name: string; readonly value: string };
    };
  /** Commands that need more than a second to start. */
  readonly slowCommands?: Fact & { readonly names: readonly string[]; readonly why: string };
  readonly ipv6?: Ipv6;
  /** A file that the server refuses if others have access to it. */
  readonly privateFile?: PrivateFile;
  /** A configuration file that the server writes to. */
  readonly rewrites?: readonly RewrittenFile[];
  /** The command that makes it read renewed certificates. Absent if it reads them by itself, or if that is unknown. */
  readonly reloadCertificates?: Fact & { readonly command: string; readonly matches: RegExp };
  /** Variables that keep the server from starting. A Service of the wrong name adds them to all pods. */
  readonly refusedVariables?: readonly (Fact & {
    /** Matches the images and versions that refuse the variable. */
    readonly image: RegExp;
    readonly name: string;
    readonly why: string;
    /** A variable that turns the check off. */
    readonly unless?: string;
  })[];
  /** Variables that are named like secrets and are not. */
  readonly publicVariables?: readonly string[];
}

/** A kind of probe, and the members that have to run before it succeeds. Probes are matched as text (`probeText`). */
export interface ProbeRow {
  /** Matches the probe. The report quotes the capture group, or else the whole match. */
  readonly matches: RegExp;
  readonly model: ReadinessModel;
  /** Why the probe needs other members, or does not. Its subject is the probe: "it needs a leader". */
  readonly why: string;
  /** Restricts the row to some images, for releases that behave differently. */
  readonly image?: RegExp;
  /** The row counts only if the probe checks the answer: `echo srvr | nc` succeeds whatever the server answers. */
  readonly checksAnswer?: true;
}

/** A default that does not work in a pod. The condition matches containers that keep it. */
export interface Precondition extends Fact, Condition {
  /** Completes "the server". */
  readonly effect: string;
  readonly why: string;
  readonly instead: string;
  readonly isSetByEntryPoint?: true;
  /** It holds only if the container starts as root. */
  readonly isOnlyForRoot?: true;
}

export interface MemberId extends Fact, Condition {
  readonly settings: SettingNames;
  /** The value that makes it differ. `ordinal + 1` if 0 is not usual; `own address` if it contains the host. */
  readonly from: 'ordinal' | 'ordinal + 1' | 'name' | 'own address';
  /** The value of a missing setting in the known images. */
  readonly unset?: string;
  /** The effect of one value for all. */
  readonly why: string;
}

export interface MemorySetting extends Fact {
  readonly settings: SettingNames;
  /** The size that a number without a unit counts, such as `8k`. Bytes if absent. */
  readonly unit?: string;
  /** A Java heap, beside which the process needs more than it does beside a buffer. */
  readonly isHeap?: true;
}

export interface MemoryLevel extends Pick<MemorySetting, 'settings' | 'unit'> {
  readonly value: string;
}

/** How the server is told to listen on IPv6. */
export interface Ipv6 extends Fact {
  /** The addresses to listen on. */
  readonly settings: SettingNames;
  /** Matches a switch without which it listens on IPv4 only, whatever the addresses. */
  readonly needs?: RegExp;
  readonly instead: string;
}

export interface PrivateFile extends Fact, Condition {
  /** Such as `key file`. */
  readonly what: string;
  /** The settings with its path, and the path without them. */
  readonly settings: SettingNames;
  readonly path?: string;
  /** Whether a file of root may be readable by its group. A Secret can then be mounted as it is. */
  readonly allowsGroup?: true;
  /** The error of the server. */
  readonly error: string;
}

export interface RewrittenFile extends Fact {
  /** Such as `the configuration of Sentinel`. */
  readonly what: string;
  /** Matches its path in the command line. */
  readonly path: RegExp;
  readonly why: string;
}

/** A setting that cannot be changed like others, because the data or the other members have its old value. */
export interface LastingSetting extends Fact {
  /** Such as `the cluster name`, for the page of an image. */
  readonly what: string;
  /** Matches the variable, the option, or the line of a configuration file. */
  readonly name: RegExp;
  /**
   * `ignored`: it is read for an empty volume only. `refused`: the server does not use data that have another value.
   * `splits`: members with different values do not work together, and a rolling update makes them differ.
   */
  readonly ifChanged: 'ignored' | 'refused' | 'splits';
  /** The effect on the server, for `refused`. */
  readonly why?: string;
  readonly instead: string;
  /** The value of a missing setting. Absent if a missing one is not compared. */
  readonly unset?: string;
  /** The only new value that does harm. Absent if each does. */
  readonly onlyTo?: string;
  /** The part of the value that matters, such as the protocol of an address. */
  readonly compares?: RegExp;
  /** Values on the way from one to another. Neighbours work together. */
  readonly steps?: readonly string[];
  /** Whether it turns TLS on and off. A restart of all members at once can replace its steps. */
  readonly switchesEncryption?: true;
  /** Matches settings with which different values work together. */
  readonly unless?: RegExp;
}

/** A setting that a release does not have any more. */
export interface RemovedSetting extends Fact {
  readonly name: RegExp;
  /** The first release without it, such as `4.0`. */
  readonly since: string;
  /** Restricts it to some images, whose versions are others. */
  readonly image?: RegExp;
  readonly why: string;
  readonly instead: string;
}

/** Which versions of a server can use the data of another version. */
export interface UpgradeRule extends Fact {
  /**
   * How many numbers of a version name its data format: with 2, the formats of 3.5 and 3.6 differ; with 1, the formats
   * of 17.1 and 17.2 are the same.
   */
  readonly formatParts: SinceRelease<1 | 2 | 3>;
  /** Absent if every upgrade works. */
  readonly up?: {
    /** The earliest version from which an upgrade to a release may start. Absent if no upgrade works. */
    readonly from?: SinceRelease<string>;
    /** The effect on pods of any other upgrade. */
    readonly otherwise: string;
    /** Matches settings with which the server converts the data. */
    readonly unless?: RegExp;
    /** For upgrades without a release in between that helps. */
    readonly instead?: string;
  };
  /** The command that ends an upgrade. Without it, the next one fails. */
  readonly end?: string;
  /** The effect of newer data on an older server. Absent if it can use them. */
  readonly down?: string;
}
