import { DatabaseRequest } from '../../model/contract/database-request';

const VOTERS = 3;

/** The number of voting servers. It does not depend on the total, so that servers can be added and removed. */
export const voters = ({ replicas }: DatabaseRequest): number => (replicas < VOTERS ? 1 : VOTERS);
