/** A container image, made of folders on this machine. */
export interface Image {
  /** The folder of the operating system whose `/usr` the image uses. Default: that of this machine. */
  readonly system?: string;
  /** Folders of this machine, by their path in the container. */
  readonly folders?: { readonly [path: string]: string };
  /** Users besides root, with their ids. */
  readonly users: { readonly [name: string]: number };
  /** USER in a Dockerfile. Default: root. */
  readonly user?: number;
  readonly environment?: { readonly [name: string]: string };
  /** Shell commands that run as root in the new root file system, like RUN in a Dockerfile. */
  readonly build?: string;
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  /** The signal with which the kubelet stops a container: STOPSIGNAL in a Dockerfile. */
  readonly stopSignal?: NodeJS.Signals;
}
