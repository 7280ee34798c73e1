const HEARTBEAT_MS = 100;
const MAJORITY = Math.floor((node.peers.length + 1) / 2) + 1;

let term = 0;
let votedFor = null;
let role = 'follower';
let votes = new Set();
// The election timer, or a leader's heartbeat timer.
let timer;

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
  setRole('follower');
}

function campaign() {
  term++;
  votedFor = node.id;
  votes = new Set([node.id]);
  setRole('candidate');
  resetElectionTimer();
  for (const peer of node.peers)
    node.send(peer, 'requestVote', { term });
}

node.on('requestVote', (request, candidate) => {
  observeTerm(request.term);
  const isFree = votedFor === null || votedFor === candidate;
  const granted = request.term === term && isFree;
  if (granted) {
    votedFor = candidate;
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
  broadcast();
}

// Heartbeats

function broadcast() {
  for (const peer of node.peers)
    node.send(peer, 'append', { term });
  clearTimeout(timer);
  timer = setTimeout(broadcast, HEARTBEAT_MS);
}

node.on('append', (request, from) => {
  observeTerm(request.term);
  if (request.term === term) {
    setRole('follower');
    resetElectionTimer();
  }
  // The reply tells an old leader about the new term.
  node.send(from, 'appended', { term });
});

node.on('appended', (reply) => observeTerm(reply.term));

resetElectionTimer();
