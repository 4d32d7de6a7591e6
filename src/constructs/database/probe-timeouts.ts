import { ApiObject, Duration, JsonPatch } from 'cdk8s';
import type { StatefulDatabaseProps } from '../model/stateful-database-props';
import { requireWhole } from '../validation/require';
import type { StatefulWorkload } from '../workload/stateful-workload';

/** The default of the API server, in seconds. */
const PERIOD = 10;

const secondsOf = (duration?: Duration): number | undefined => duration?.toSeconds({ integral: false });

/** Changes the probes of the containers that the workload has so far. A probe of cdk8s-plus is immutable. */
export function setProbeTimeouts(workload: StatefulWorkload, props: StatefulDatabaseProps): void {
  const [timeout, startup] = [secondsOf(props.probeTimeout), secondsOf(props.startupTimeout)];
  if (timeout === undefined && startup === undefined) return;
  requireWhole(workload, 'probeTimeout, in seconds,', timeout, 1);
  requireWhole(workload, 'startupTimeout, in seconds,', startup, 1);
  for (const [index, container] of workload._toPodSpec().containers.entries()) {
    const set = (field: string, value: number): void =>
      ApiObject.of(workload).addJsonPatch(JsonPatch.add(`/spec/template/spec/containers/${index}/${field}`, value));
    for (const probe of ['startupProbe', 'livenessProbe', 'readinessProbe'] as const) {
      if (timeout !== undefined && container[probe]) set(`${probe}/timeoutSeconds`, timeout);
    }
    if (startup !== undefined && container.startupProbe) {
      set('startupProbe/failureThreshold', Math.ceil(startup / (container.startupProbe.periodSeconds ?? PERIOD)));
    }
  }
}
