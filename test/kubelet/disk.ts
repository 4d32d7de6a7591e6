import { execFileSync } from 'node:child_process';
import { mkdirSync, rmdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs';

/**
 * EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: the file system writes nothing more, not even its journal. The
 * tests of Linux file systems (xfstests) simulate a power cut in this way.
 */
const SHUT_DOWN = "import fcntl, os, struct, sys; fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack('I', 2))";

const run = (program: string, ...args: string[]): string => execFileSync(program, args, { encoding: 'utf8' }).trim();

/** An ext4 file system on a loop device. Like a real disk, it forgets in a power cut what was not synced. */
export class Disk {
  private readonly file: string;

  constructor(private readonly folder: string, mebibytes: number) {
    this.file = `${folder}.disk`;
    writeFileSync(this.file, '');
    truncateSync(this.file, mebibytes * 2 ** 20);
    // Without blocks that are reserved for root, as CSI drivers format volumes.
    run('mkfs.ext4', '-q', '-m', '0', '-E', 'lazy_itable_init=1,lazy_journal_init=1', this.file);
    this.mount();
  }

  /** The processes that used the disk have to be dead. */
  public cutPower(): void {
    this.unmount();
    this.mount();
  }

  public remove(): void {
    this.unmount();
    rmSync(this.file);
  }

  private mount(): void {
    mkdirSync(this.folder);
    // Always a new device: a container that is starting may still hold the file system that was shut down.
    const device = run('losetup', '--find', '--show', this.file);
    run('mount', '-o', 'noinit_itable', device, this.folder);
    // The kernel removes a device that is in use as soon as it is free.
    run('losetup', '--detach', device);
  }

  private unmount(): void {
    run('python3', '-IS', '-c', SHUT_DOWN, this.folder);
    run('umount', '--lazy', this.folder);
    // This also removes the mount from the namespaces of other containers.
    rmdirSync(this.folder);
  }
}
