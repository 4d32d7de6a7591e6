import { pausesCode } from './counterexample-pauses';
import { committedMeasurements, MEASUREMENTS } from './measurements';

/** src/images/started.ts */
export function startedCode(): string {
  const measurements = committedMeasurements();
  return `// Made from ${MEASUREMENTS} by \`npm run generate -- started\`.

/** The servers that have run from the manifests of a StatefulDatabase on real nodes, in stand-ins for their images. */
export const STARTED: readonly string[] = [
${measurements.started.map((server) => `  '${server}',\n`).join('')}];

${pausesCode(measurements)}`;
}
