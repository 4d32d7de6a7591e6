import { ApiObject } from 'cdk8s';
import { Metadata } from '../render/plain-object';
import { bindRights } from '../workload/api-access';

/** The Secret of a login, and its copy in the namespace of a workload. */
export interface SharedLogin {
  readonly source: string;
  readonly namespace: string;
  readonly name: string;
}

/** The identity of the Deployment for accounts, whose servers have a namespace. */
interface Writer extends Metadata {
  readonly account: string;
}

/**
 * The logins of workloads in other namespaces. The Deployment for accounts writes a copy of each Secret there, and may
 * write no other. That namespace gets no right in return, so it cannot read the login of another.
 */
export class SharedLogins {
  public readonly all: SharedLogin[] = [];

  /** @returns the name of the copy. No namespace has a dot, so a copy from other servers has another name */
  public add(writer: Writer, source: string, workload: ApiObject): string {
    const namespace = workload.metadata.namespace!;
    const name = `${writer.namespace}.${source}`;
    const earlier = this.namesIn(namespace);
    if (earlier.length === 0) this.allow(writer, workload);
    if (!earlier.includes(name)) this.all.push({ source, namespace, name });
    return name;
  }

  private namesIn(namespace: string): string[] {
    return this.all.filter((each) => each.namespace === namespace).map(({ name }) => name);
  }

  /** The Role is in the chart of the workload: who deploys to that namespace grants the right, and prunes it. */
  private allow(writer: Writer, { chart, metadata }: ApiObject): void {
    const namespace = metadata.namespace!;
    const role = { name: `${writer.namespace}.${writer.name}`, namespace, labels: writer.labels };
    bindRights(chart, role, { name: writer.account, namespace: writer.namespace }, () => [
      { resources: ['secrets'], verbs: ['create', 'patch'], resourceNames: this.namesIn(namespace) },
    ]);
  }
}
