/** The first server's log is longer than the others': what it sends as a leader does not fit theirs at first. */

import { diskOf } from '../place';
import { inARow, neighbours, small } from '../small';

export default small({
  name: 'raft-row-longer',
  title: 'One server has more than the others',
  summary:
    'S1 has two entries, and S2 and S3 have only the first. S1 and S3 hear only S2, and there are no heartbeats. Messages take 10 to 40 ms.',
  seed: 5,
  servers: inARow('S1', 'S2', 'S3'),
  hears: neighbours('S1', 'S2', 'S3'),
  latency: { profile: 'uniform', minUs: 10_000, maxUs: 40_000 },
  durable: { S1: diskOf(1, '', 1, 1), S2: diskOf(1, '', 1), S3: diskOf(1, '', 1) },
  explore: { maxTerm: 2 },
});
