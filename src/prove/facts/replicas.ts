/** The fewest pods that the StatefulSet can have, whoever sets its replicas. */
import { against, type Finder, lostPlace, read, unknown } from './fact';
import { plural } from '../../base/format';
import { fewestPods } from '../../subject/fullest';

export const replicas: Finder = ({ stated, subject }) => {
  const { manifest, scaling, running } = subject;
  const sources = [manifest, ...(scaling ? [scaling.object] : [])];
  if (running) return [read(`the StatefulSet asks for ${plural(subject.replicas, 'pod')}`, [manifest])];
  const pods = fewestPods(subject);
  if (pods <= (stated.pods ?? 1)) {
    const why = `the StatefulSet can have ${plural(pods, 'pod')}, and each ${lostPlace(stated)} with a pod can be lost`;
    return [against(why, undefined, sources)];
  }
  if (scaling?.toZero !== undefined)
    return [unknown(`${scaling.toZero} can stop all pods`, `let it keep at least ${pods} pods`, sources)];
  return [read(`the StatefulSet has at least ${pods} pods`, sources)];
};
