/** The command and the variables of a container of a Job or CronJob, to run outside of a pod. */
export function taskContainer(
  objects: readonly any[],
  role: string,
  name = role,
): { program: string; args: string[]; env: { [name: string]: string } } {
  const { spec } = objects.find(
    ({ kind, metadata }) => kind.endsWith('Job') && metadata.labels['app.kubernetes.io/name'] === role,
  );
  const { initContainers = [], containers } = (spec.jobTemplate?.spec ?? spec).template.spec;
  const { command, env } = [...initContainers, ...containers].find((container) => container.name === name);
  return {
    program: command[0],
    args: command.slice(1),
    env: Object.fromEntries(env.map((variable: any) => [variable.name, variable.value ?? 'secret'])),
  };
}
