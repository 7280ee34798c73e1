import { createQuorumCluster } from '../cluster';

export default createQuorumCluster(7);
