import { createQuorumCluster } from '../cluster';

export default createQuorumCluster(5);
