import { createRaftCluster } from '../cluster';

export default { ...createRaftCluster(5), term: 'Raft cluster' };
