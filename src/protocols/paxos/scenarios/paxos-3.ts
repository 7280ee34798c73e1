import { createPaxosCluster } from '../cluster';

export default { ...createPaxosCluster(3), term: 'Paxos cluster' };
