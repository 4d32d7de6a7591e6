import { SharedEngine } from './shared-engine';
import { isOn, NEWEST_DEFAULTS } from '../../../defaults/features';
import { AccountSupport, Naming } from '../../model/contract/account-support';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { Access } from '../../model/options/accounts-options';
import { StatefulWorkload } from '../../workload/stateful-workload';

/**
 * RabbitMQ, NATS and Kafka. From `Defaults.V1_4` on, their servers apply `addDatabase` while they run. With the option
 * `databases`, they take their logins from variables when they start.
 */
export abstract class QueueEngine extends SharedEngine {
  protected abstract readonly naming: Naming;

  /** @internal */
  public _accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport | undefined {
    if (!this.appliesAccounts(request)) return undefined;
    return { databases: [], naming: this.naming, access: [Access.OWNER], ...this.loginSupport(workload, request) };
  }

  /** @internal */
  public _stepsToAccounts(request: DatabaseRequest): string[] {
    const steps: string[] = [];
    if (!isOn(request, 'queueAccounts')) steps.push(`write ${NEWEST_DEFAULTS}`);
    if (this.databases.length > 0) {
      steps.push(
        'replace each entry of databases by addDatabase(name, { credentials: Credentials.fromSecretName(secret) })',
      );
    }
    return steps;
  }

  protected appliesAccounts(request: DatabaseRequest): boolean {
    return this._stepsToAccounts(request).length === 0;
  }

  protected abstract loginSupport(
    workload: StatefulWorkload,
    request: DatabaseRequest,
  ): Pick<AccountSupport, 'check' | 'hasOneDatabasePerRole'>;
}
