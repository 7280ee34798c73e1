const HEARTBEAT_MS = 100;
const MAJORITY = Math.floor((node.peers.length + 1) / 2) + 1;

// Only term, votedFor and log survive a restart.
let { term, votedFor } = node.disk.get('vote') ?? {
  term: 0,
  votedFor: null,
};
// Entry 0 is a placeholder, so that the first real entry has
// index 1.
let log = node.disk.get('log') ?? [{ term: 0 }];

let role = 'follower';
let leader = null;
let votes = new Set();
// The election timer, or a leader's heartbeat timer.
let timer;
let commitIndex = 0;
// On a leader, by follower: the next entry to send, and the
// last entry that it is known to have.
const nextIndex = {};
const matchIndex = {};

const store = {};
// By client: the request that waits for its entry to be
// applied.
const waiting = {};

const lastIndex = () => log.length - 1;
const saveVote = () =>
  node.disk.set('vote', { term, votedFor });
const saveLog = () => node.disk.set('log', log);
// Returns the highest number that a majority has reached,
// given this server's and the followers'.
const reachedByMajority = (own, byFollower) =>
  [own, ...Object.values(byFollower)].sort((a, b) => b - a)[
    MAJORITY - 1
  ];

// Election

function setRole(newRole) {
  role = newRole;
  node.show(
    `${role === 'leader' ? 'leader' : 'term'} ${term}`,
  );
}

function resetElectionTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 300 + Math.random() * 300);
}

// Every message carries a term. A higher one makes this
// server a follower in that term.
function observeTerm(otherTerm) {
  if (otherTerm <= term) return;
  if (role === 'leader') resetElectionTimer();
  term = otherTerm;
  votedFor = null;
  saveVote();
  leader = null;
  setRole('follower');
}

function campaign() {
  term++;
  votedFor = node.id;
  saveVote();
  votes = new Set([node.id]);
  leader = null;
  setRole('candidate');
  resetElectionTimer();
  for (const peer of node.peers) {
    node.send(peer, 'requestVote', {
      term,
      lastIndex: lastIndex(),
      lastTerm: log.at(-1).term,
    });
  }
}

node.on('requestVote', (request, candidate) => {
  observeTerm(request.term);
  const isFree = votedFor === null || votedFor === candidate;
  const lastTerm = log.at(-1).term;
  const isUpToDate =
    request.lastTerm > lastTerm ||
    (request.lastTerm === lastTerm &&
      request.lastIndex >= lastIndex());
  const granted =
    request.term === term && isFree && isUpToDate;
  if (granted) {
    votedFor = candidate;
    saveVote();
    resetElectionTimer();
  }
  node.send(candidate, 'vote', { term, granted });
});

node.on('vote', (reply, voter) => {
  observeTerm(reply.term);
  if (
    role !== 'candidate' ||
    reply.term !== term ||
    !reply.granted
  )
    return;
  votes.add(voter);
  if (votes.size >= MAJORITY) becomeLeader();
});

function becomeLeader() {
  setRole('leader');
  leaders.add({ term });
  for (const peer of node.peers) {
    nextIndex[peer] = log.length;
    matchIndex[peer] = 0;
  }
  broadcast();
}

// Replication

function broadcast() {
  for (const peer of node.peers) replicate(peer);
  clearTimeout(timer);
  timer = setTimeout(broadcast, HEARTBEAT_MS);
}

// Sends a follower the entries that it may lack. Without any,
// the message is a heartbeat.
function replicate(peer) {
  const prevIndex = nextIndex[peer] - 1;
  const prevTerm = log[prevIndex].term;
  const entries = log.slice(prevIndex + 1);
  node.send(peer, 'append', {
    term,
    prevIndex,
    prevTerm,
    entries,
    commitIndex,
  });
}

node.on('append', (request, from) => {
  observeTerm(request.term);
  // The reply tells an old leader about the new term.
  if (request.term < term)
    return node.send(from, 'appended', { term, ok: false });
  leader = from;
  setRole('follower');
  resetElectionTimer();

  const { prevIndex, prevTerm, entries } = request;
  if (log[prevIndex]?.term !== prevTerm) {
    // Go back by one entry, or to the end of a shorter log.
    const retryFrom = Math.min(prevIndex, log.length);
    return node.send(from, 'appended', {
      term,
      ok: false,
      retryFrom,
    });
  }
  // A late message may hold only entries that the log already
  // has. It must not shorten the log.
  if (
    entries.some(
      (entry, i) =>
        log[prevIndex + 1 + i]?.term !== entry.term,
    )
  ) {
    log = [...log.slice(0, prevIndex + 1), ...entries];
    saveLog();
  }
  const match = prevIndex + entries.length;
  node.send(from, 'appended', { term, ok: true, match });
  commit(Math.min(request.commitIndex, match));
});

node.on('appended', (reply, peer) => {
  observeTerm(reply.term);
  if (role !== 'leader' || reply.term !== term) return;
  if (reply.ok) {
    matchIndex[peer] = Math.max(
      matchIndex[peer],
      reply.match,
    );
    nextIndex[peer] = matchIndex[peer] + 1;
    const index = reachedByMajority(lastIndex(), matchIndex);
    // An entry of an older term can still be overwritten,
    // even if a majority has it.
    if (log[index].term === term) commit(index);
  } else if (reply.retryFrom < nextIndex[peer]) {
    nextIndex[peer] = reply.retryFrom;
    replicate(peer);
  }
});

// The store

function commit(index) {
  while (commitIndex < index) {
    commitIndex++;
    apply(commitIndex, log[commitIndex].command);
  }
}

function execute({ op, key, value }) {
  if (op === 'put') store[key] = value;
  if (op === 'append')
    store[key] = (store[key] ?? '') + value;
  return store[key] ?? '';
}

function apply(index, command) {
  const { client, seq } = command;
  applied.add({ index, client, seq });
  const value = execute(command);
  if (waiting[client]?.seq === seq)
    waiting[client].resolve({ ok: true, value });
}

node.on('request', (command) => {
  if (role !== 'leader') return { ok: false, leader };
  // A read goes through the log too, which proves that this
  // server still leads.
  log.push({ term, command });
  saveLog();
  broadcast();
  // If the entry is lost, there is no answer, and the client
  // tries again.
  return new Promise((resolve) => {
    waiting[command.client] = { seq: command.seq, resolve };
  });
});

resetElectionTimer();
