/** What the controller and the evictions do. A search decides the guarantees that need only this fact. */
import { describedNodes, type Finder, read } from './fact';

export const controller: Finder = ({ subject }) => {
  const { manifest, budgets, services, scaling, guards } = subject;
  const governing = services.filter(({ name }) => name === manifest.object.spec.serviceName);
  return [
    read('the model of Kubernetes follows the fields that decide starts, updates, scale-downs and drains', [
      manifest,
      ...governing,
      ...budgets,
      ...(scaling ? [scaling.object] : []),
      ...describedNodes(subject),
      ...(guards.order === 'on' ? ['the policies of the order guard'] : []),
    ]),
  ];
};
