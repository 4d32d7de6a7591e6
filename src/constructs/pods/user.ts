import { Defaults, hasDefaults } from '../database/defaults';
import { StatefulDatabaseProps } from '../database/stateful-database-props';

/** Whether the servers may not run as root and name no user, as on OpenShift. No other pod may name one then. */
export function leavesUserToCluster(props: StatefulDatabaseProps): boolean {
  const { securityContext } = props;
  if (securityContext === undefined || !hasDefaults(props, Defaults.V1_3)) return false;
  return securityContext.user === undefined && securityContext.ensureNonRoot !== false;
}
