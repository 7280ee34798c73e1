/** What courses on distributed systems often examine, and no lesson teaches. */
export const MISSING_TOPICS =
  'global snapshots (Chandy–Lamport), mutual exclusion algorithms (Ricart–Agrawala), distributed deadlock detection, three-phase commit, Chord or MapReduce';
