import { HELPERS } from '../../../images/helpers';
import * as kplus from '../../kplus';
import { SMALL, UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

const FOLDER = '/agent';
const PORT = 9464;

/** An agent that exports the metrics of a Java server from within its process. */
export interface JavaAgent {
  /** An image that contains `/javaagent.jar` and `cp`. Default: the image of OpenTelemetry. */
  readonly image?: string;
  /** The name of the server in OpenTelemetry, such as `kafka-broker`. */
  readonly system: string;
  /** The variable with the path of the agent. The launch scripts of the image must not read it. */
  readonly variable: string;
}

/**
 * Adds an agent to a server that has metrics only in JMX. The start script of the server loads the agent from the path
 * in `variable`. JAVA_TOOL_OPTIONS would load it into every Java tool in the pod, and they would all need its port.
 *
 * @see https://github.com/open-telemetry/opentelemetry-operator/tree/main/autoinstrumentation/java
 * @returns the port that serves the metrics
 */
export function addJavaAgent(workload: StatefulWorkload, { image, system, variable }: JavaAgent): number {
  const volume = kplus.Volume.fromEmptyDir(workload, 'Agent', 'agent');
  workload.addInitContainer({
    name: 'metrics',
    image: image ?? HELPERS.javaAgent.image,
    command: ['cp', '/javaagent.jar', FOLDER],
    volumeMounts: [{ path: FOLDER, volume }],
    resources: SMALL,
    securityContext: UNPRIVILEGED,
  });
  const [server] = workload.containers;
  server.mount(FOLDER, volume, { readOnly: true });
  server.addPort({ number: PORT, name: 'metrics' });
  const variables = values({ [variable]: `${FOLDER}/javaagent.jar`, ...settings(system) });
  for (const [name, value] of Object.entries(variables)) server.env.addVariable(name, value);
  return PORT;
}

/** https://opentelemetry.io/docs/zero-code/java/agent/configuration/ */
function settings(system: string): { [name: string]: string } {
  return {
    OTEL_METRICS_EXPORTER: 'prometheus',
    OTEL_EXPORTER_PROMETHEUS_HOST: '0.0.0.0',
    OTEL_EXPORTER_PROMETHEUS_PORT: String(PORT),
    OTEL_TRACES_EXPORTER: 'none',
    OTEL_LOGS_EXPORTER: 'none',
    // Only metrics from JMX are needed: do not instrument the code of the server.
    OTEL_INSTRUMENTATION_COMMON_DEFAULT_ENABLED: 'false',
    OTEL_INSTRUMENTATION_RUNTIME_TELEMETRY_ENABLED: 'true',
    OTEL_INSTRUMENTATION_JMX_METRICS_ENABLED: 'true',
    OTEL_JMX_TARGET_SYSTEM: system,
    // Metrics are public within the cluster, and command lines may contain secrets.
    OTEL_RESOURCE_DISABLED_KEYS: 'process.command_args,process.command_line',
  };
}
