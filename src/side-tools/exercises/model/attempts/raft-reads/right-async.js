// Shares no code with the reference, and is chatty: node.call, a heartbeat every 50 ms, a polled election
// deadline, and the whole state saved in every handler. Without USES_READ_INDEX, it solves stage 4.
const USES_READ_INDEX = true;

const state = node.disk.get('state') ?? { currentTerm: 0, votedFor: null, entries: [] };
const persist = () => node.disk.set('state', state);
const termAt = (index) => state.entries[index - 1]?.term ?? 0;

let isLeader = false;
let knownLeader = null;
let deadline = 0;
let committed = 0;
let lastApplied = 0;
const next = new Map();
const matched = new Map();
const data = new Map();
const lastSeq = new Map();
const pending = new Map();

function postpone() {
  deadline = Date.now() + 250 + Math.random() * 250;
}

function stepDown(term) {
  if (isLeader) postpone();
  isLeader = false;
  if (term > state.currentTerm) Object.assign(state, { currentTerm: term, votedFor: null });
  persist();
}

async function rpc(peer, kind, body) {
  try {
    const reply = await node.call(peer, kind, body, { timeout: 1000 });
    if (reply.term > state.currentTerm) stepDown(reply.term);
    return reply;
  } catch {
    return null;
  }
}

function runElection() {
  postpone();
  const term = ++state.currentTerm;
  state.votedFor = node.id;
  persist();
  const length = state.entries.length;
  node.peers.forEach(async (peer) => {
    const reply = await rpc(peer, 'RequestVote', { term, length, lastTerm: termAt(length) });
    if (reply?.voteGranted && state.currentTerm === term && !isLeader) lead();
  });
}

async function lead() {
  const term = state.currentTerm;
  isLeader = true;
  leaders.add({ term });
  for (const peer of node.peers) {
    next.set(peer, state.entries.length + 1);
    matched.set(peer, 0);
  }
  if (USES_READ_INDEX) state.entries.push({ term, command: null });
  persist();
  while (isLeader && state.currentTerm === term) {
    node.peers.forEach(sync);
    await sleep(50);
  }
}

node.on('RequestVote', ({ term, length, lastTerm }, from) => {
  if (term > state.currentTerm) stepDown(term);
  const mine = state.entries.length;
  const isBehind = lastTerm < termAt(mine) || (lastTerm === termAt(mine) && length < mine);
  const voteGranted = term === state.currentTerm && !isBehind && (state.votedFor ?? from) === from;
  if (voteGranted) {
    state.votedFor = from;
    postpone();
  }
  persist();
  return { term: state.currentTerm, voteGranted };
});

/** Resolves to true if the peer still accepts this leader. */
async function sync(peer) {
  const term = state.currentTerm;
  const prev = next.get(peer) - 1;
  const entries = state.entries.slice(prev);
  const reply = await rpc(peer, 'AppendEntries', { term, prev, prevTerm: termAt(prev), entries, committed });
  if (!reply || !isLeader || state.currentTerm !== term) return false;
  if (reply.success) {
    matched.set(peer, Math.max(matched.get(peer), prev + entries.length));
    next.set(peer, matched.get(peer) + 1);
    const index = Math.max(...matched.values());
    if (termAt(index) === term) advance(index);
  } else next.set(peer, Math.max(1, Math.min(prev, next.get(peer))));
  return true;
}

node.on('AppendEntries', (args, from) => {
  if (args.term < state.currentTerm) return { term: state.currentTerm, success: false };
  stepDown(args.term);
  postpone();
  knownLeader = from;
  if (termAt(args.prev) !== args.prevTerm) return { term: args.term, success: false };
  args.entries.forEach((entry, i) => {
    if (termAt(args.prev + i + 1) !== entry.term) state.entries.splice(args.prev + i, Infinity, entry);
  });
  persist();
  advance(Math.min(args.committed, args.prev + args.entries.length));
  return { term: args.term, success: true };
});

function advance(index) {
  committed = Math.max(committed, index);
  while (lastApplied < committed) {
    const entry = state.entries[lastApplied++];
    if (!entry.command) continue;
    const { client, seq, op, key, value } = entry.command;
    applied.add({ index: lastApplied, client, seq });
    if (op !== 'get' && seq > (lastSeq.get(client) ?? 0)) {
      lastSeq.set(client, seq);
      data.set(key, op === 'put' ? value : (data.get(key) ?? '') + value);
    }
    pending.get(`${lastApplied} ${entry.term}`)?.({ ok: true, value: data.get(key) ?? '' });
  }
}

const confirmLeadership = () =>
  new Promise((resolve) => {
    for (const peer of node.peers) sync(peer).then((isAccepted) => isAccepted && resolve());
  });

node.on('request', async (command) => {
  if (!isLeader) return { ok: false, leader: knownLeader };
  if (USES_READ_INDEX && command.op === 'get') {
    if (termAt(committed) !== state.currentTerm) return { ok: false, leader: null };
    await confirmLeadership();
    return { ok: true, value: data.get(command.key) ?? '' };
  }
  const index = state.entries.push({ term: state.currentTerm, command });
  persist();
  node.peers.forEach(sync);
  return new Promise((resolve) => pending.set(`${index} ${state.currentTerm}`, resolve));
});

postpone();
setInterval(() => {
  if (!isLeader && Date.now() >= deadline) runElection();
}, 50);
