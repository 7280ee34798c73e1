import { createQuorumCluster } from '../cluster';

export default { ...createQuorumCluster(3), term: 'Quorum register' };
