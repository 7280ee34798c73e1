import { createRaftCluster } from '../cluster';

export default createRaftCluster(7);
