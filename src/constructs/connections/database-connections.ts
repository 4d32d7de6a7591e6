import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { usersOf } from './client-environment';
import { Connection } from './connection';
import { Login } from './login';
import { ConnectOptions } from './options';
import { ingressRule } from './peer';
import { editRendered } from './rendered';
import { Servers } from './servers';
import { workloadObject } from './workloads';
import * as kplus from '../kplus';
import { refuse } from '../refuse';

/** The workloads that use one StatefulDatabase. */
export class DatabaseConnections {
  private readonly connections: Connection[] = [];
  private readonly handedOut: kplus.EnvValue[] = [];
  private hasPolicy = false;

  constructor(private readonly servers: Servers) {}

  /** Gives the pods of a workload the settings for a login, and lets them through the NetworkPolicy. */
  public connect(login: Login, workload: IConstruct, options: ConnectOptions = {}): void {
    this.connections.push(new Connection(this.servers, login, workloadObject(workload), options));
  }

  /** The variables of `clientEnvironment`. The pods that get them are found when the app is rendered. */
  public environment(database: string): { [name: string]: kplus.EnvValue } {
    const { engine, workload, request } = this.servers;
    const variables = engine.clientEnvironment(workload, request, database);
    if (this.handedOut.length === 0 && !this.hasPolicy) editRendered(ApiObject.of(workload), () => this.users());
    this.handedOut.push(...Object.values(variables));
    return variables;
  }

  /**
   * Adds the rules for all connected workloads to the NetworkPolicy of the servers, also for those that come later.
   *
   * @param listed the clients for which the policy has rules already
   */
  public admitIn(policy: ApiObject, ports: readonly number[], listed: readonly IConstruct[]): void {
    this.hasPolicy = true;
    editRendered(policy, ({ spec }) => {
      const users = this.users();
      if (this.handedOut.length > 0 && users.length === 0 && listed.length === 0) this.refuseUnusedEnvironment();
      const isListed = ({ node }: ApiObject): boolean =>
        listed.some((client) => client.node === node || client.node.defaultChild?.node === node);
      const clients = new Set([...users, ...this.connections.map(({ object }) => object)]);
      spec.ingress.push(...[...clients].filter((each) => !isListed(each)).map((each) => ingressRule(each, ports)));
    });
  }

  private users(): ApiObject[] {
    const { scope, engine, workload, request } = this.servers;
    const services = engine.clientServices(request).map(({ name }) => `${workload.name}-${name}`);
    return usersOf({ database: scope, set: ApiObject.of(workload), services, variables: this.handedOut });
  }

  private refuseUnusedEnvironment(): never {
    return refuse(
      this.servers.scope,
      'no pod of this app has the variables of clientEnvironment, and clients is empty',
      'the NetworkPolicy would lock the application out',
      "Use connect, or select its pods: clients: [Pods.select(chart, 'Application', { labels: { app: 'shop' } })]",
    );
  }
}
