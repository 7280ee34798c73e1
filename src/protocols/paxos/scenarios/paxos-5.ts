import { createPaxosCluster } from '../cluster';

export default createPaxosCluster(5);
