import { Cluster } from '../nodes/cluster';

const CONNECT = "require('./orders').open().then(() => process.exit())";

const versionOf = ({ username }: URL): number => Number(/_v(\d+)$/.exec(username)?.[1] ?? 1);

/**
 * The login that the application had before a rotation. The customer does not notice its revocation: old pods keep their
 * open connections, and the rollout replaces them.
 */
export class FormerLogin {
  private former?: URL;

  constructor(private readonly cluster: Cluster) {}

  /** If this pod has a later login than the pod of the last call, fails unless the earlier one opens a connection. */
  public async stillWorks(pod: string): Promise<void> {
    const { cluster, former } = this;
    const text = await cluster.untilSucceeds('the pod has a URL', () =>
      cluster.exec(pod, 'api', ['printenv', 'DATABASE_URL']),
    );
    const url = new URL(text);
    this.former = new URL(text);
    if (former === undefined || versionOf(url) <= versionOf(former)) return;
    url.username = former.username;
    url.password = former.password;
    await cluster.untilSucceeds(`${former.username}, the login of the old pods, opens a connection`, () =>
      cluster.exec(pod, 'api', ['env', `DATABASE_URL=${url}`, 'node', '--eval', CONNECT]),
    );
  }
}
