/**
 * The beginnings of advice that harms a set that already runs, or that the API server refuses for one. The manifests do
 * not show whether it does, so the step that keeps the data comes first. `plan` judges the same changes.
 */
export const IF_RUNNING = {
  /** The data are in the containers, and a change of the pod template replaces these. */
  dump: 'if it already runs, dump the data first, as the restart empties it',
  /** The change moves the data folder. */
  onlyNew: 'before the first start only, as a server that already runs would be empty in the new directory',
  /** The field cannot be changed. */
  orphan: 'if it already runs, kubectl delete statefulset --cascade=orphan first, which keeps pods and PVCs',
  /** Neither the template nor the claims can be changed, and they hold nothing. */
  pending: 'if it is already applied, kubectl delete statefulset --cascade=orphan first, and its Pending PVCs and pods',
  /** The pods get other claims. */
  move: 'if it already runs, dump the data first, and restore them into a new StatefulSet',
} as const;

export const ifRunning = (first: keyof typeof IF_RUNNING, advice: string): string => `${IF_RUNNING[first]}; ${advice}`;
