import { ApiObject, Chart } from 'cdk8s';
import { addDeployment } from '../application/charts';

/** The function `application` that the recipes take for granted. */
export const applicationIn =
  (chart: Chart) =>
  (name: string, image: string, variables: { readonly [name: string]: string } = {}): ApiObject => {
    const env = Object.entries(variables).map(([key, value]) => ({ name: key, value }));
    const resources = { requests: { cpu: '250m', memory: '128Mi' } };
    const container = { name, image, env, resources, volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] };
    const volumes = [{ name: 'tmp', emptyDir: {} }];
    return addDeployment(chart, name, { containers: [container], volumes, terminationGracePeriodSeconds: 1 });
  };
