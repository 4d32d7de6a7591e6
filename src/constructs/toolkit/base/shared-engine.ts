import { BuiltInEngine } from './built-in-engine';
import * as kplus from '../../kplus';
import { ApplicationDatabase } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { declaredDatabase, userOf } from '../logins/application-databases';
import { environmentOf } from '../logins/variables';

/** An engine that gives each application a database and a login of its own. */
export abstract class SharedEngine extends BuiltInEngine {
  constructor(protected readonly databases: readonly ApplicationDatabase[] = []) {
    super();
  }

  /** The variables and the URL with which a client connects. */
  public abstract clientSettings(workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings;

  /** @internal */
  public _databases(): readonly ApplicationDatabase[] {
    return this.databases;
  }

  public clientEnvironment(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    wanted: string,
  ): { [name: string]: kplus.EnvValue } {
    const database = declaredDatabase(workload, this.databases, wanted);
    return environmentOf(
      this.clientSettings(workload, request, {
        database: database.name,
        user: userOf(database),
        password: { secretName: database.credentialsSecretName, key: 'password' },
        host: (service) => `${workload.name}-${service}`,
      }),
    );
  }
}
