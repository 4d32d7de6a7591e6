import * as cdk8s from 'cdk8s';
import { applicationIn } from './application';
import { imageOf } from './images';
import { HELPERS } from '../../src/images/helpers';
import * as library from '../../src';
import { certificateFor, chartFor, rolledOut } from '../application/charts';
import { runProgram } from '../docs/program';
import { IDLE } from '../fixture/client';
import { Cluster } from '../nodes/cluster';
import { Result } from '../nodes/processes';

/** The edits that a user makes to the recipes, one after the other. */
export interface Edits {
  props: Partial<library.StatefulDatabaseProps>;
  password: library.PasswordOptions;
  more: (servers: library.StatefulDatabase, chart: cdk8s.Chart) => void;
}

/** The program of some recipes in a namespace, with a pod that visits the applications. */
export class Site {
  public readonly cluster = new Cluster({ imageOf });

  constructor(
    private readonly recipes: readonly string[],
    private readonly edits: Edits,
  ) {
    this.cluster.enforcesPolicies = true;
    const containers = [{ name: 'curl', image: HELPERS.curl.image, command: IDLE }];
    this.cluster.apply([{ kind: 'Pod', metadata: { name: 'visitor' }, spec: { containers } }]);
  }

  /** @returns the objects */
  public apply(): any[] {
    const objects = cdk8s.Testing.synth(cdk8s.Chart.of(this.construct()));
    this.cluster.applyAsUser(objects);
    return objects;
  }

  public turnTlsOn(): any[] {
    this.edits.props = { ...this.edits.props, tlsSecretName: 'certificate' };
    this.cluster.setSecret('certificate', certificateFor(this.construct()));
    return this.apply();
  }

  /** Also revokes the old passwords, so that a later write shows the new login. */
  public rotate(): any[] {
    this.edits.password = { passwordVersion: 2, oldestPasswordVersion: 2 };
    return this.apply();
  }

  /** Repeats a request until it succeeds, and returns the answer. */
  public async request(application: string, path: string, ...options: string[]): Promise<string> {
    const { address } = await rolledOut(this.cluster, application);
    const curl = ['curl', '-sS', '--fail-with-body', '--max-time', '90', '-H', 'Host: localhost', ...options];
    const attempt = () => this.cluster.exec('visitor', 'curl', [...curl, `http://${address}:8080${path}`], 100);
    return this.cluster.untilSucceeds(`${application} answers ${path}`, attempt, 2);
  }

  /** Runs a script in the pod of an application. */
  public async shell(application: string, script: string, ...args: string[]): Promise<Result> {
    const { name } = await rolledOut(this.cluster, application);
    return this.cluster.exec(name, application, ['sh', '-ec', `exec 2>&1\n${script}`, 'sh', ...args], 180);
  }

  private construct(): library.StatefulDatabase {
    const { props, password, more } = this.edits;
    class StatefulDatabase extends library.StatefulDatabase {
      constructor(scope: cdk8s.Chart, id: string, written: library.StatefulDatabaseProps) {
        super(scope, id, { ...written, ...props });
      }

      public addDatabase(name: string, options?: library.LogicalDatabaseOptions): library.LogicalDatabase {
        return super.addDatabase(name, { ...options, ...password });
      }
    }
    const chart = chartFor(this.cluster);
    runProgram(this.recipes.join(''), {
      ...cdk8s,
      ...library,
      StatefulDatabase,
      chart,
      application: applicationIn(chart),
    });
    const servers = chart.node.findChild('db') as StatefulDatabase;
    more(servers, chart);
    return servers;
  }
}
