import { typeCounterexamples } from './counterexamples';
import { POSTGRESQL } from '../engines/postgresql/target';

typeCounterexamples(POSTGRESQL);
// Of two servers, none keeps running when both get a broken image.
typeCounterexamples(POSTGRESQL, { props: { replicas: 2 } }, ({ cell }) => cell.guarantee === 'rollout/recovers');
