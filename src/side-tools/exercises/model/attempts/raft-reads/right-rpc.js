// Uses node.call with a timeout of 500 ms, and saves its whole state under one key.
const HEARTBEAT_MS = 100;
const QUORUM = Math.floor((node.peers.length + 1) / 2) + 1;

const s = node.disk.get('raft') ?? { term: 0, votedFor: null, log: [{ term: 0 }] };
const persist = () => node.disk.set('raft', s);
let role = 'follower';
let electionTimer;
let leaderId = null;
let commit = 0;
let lastApplied = 0;
let progress = {}; // leader only: peer -> { next, match, acked }
let round = 0;
let reads = []; // leader only: { round, key, resolve }
const kv = new Map();
const sessions = new Map(); // client -> { seq, value }
const waiting = new Map(); // "client/seq" -> resolve

const lastIndex = () => s.log.length - 1;
const lastTerm = () => s.log.at(-1).term;

function setRole(r) {
  role = r;
  node.show(`${role} t${s.term}`);
}

function armTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, 300 + Math.random() * 300);
}

function observe(term) {
  if (term <= s.term) return;
  s.term = term;
  s.votedFor = null;
  persist();
  leaderId = null;
  if (role === 'leader') armTimer();
  setRole('follower');
}

// Resolves to null if there is no reply, or if the reply is stale.
async function rpc(peer, kind, body) {
  const term = s.term;
  let res;
  try {
    res = await node.call(peer, kind, { term, ...body }, { timeout: 500 });
  } catch {
    return null;
  }
  observe(res.term);
  return s.term === term ? res : null;
}

function campaign() {
  s.term++;
  s.votedFor = node.id;
  persist();
  leaderId = null;
  setRole('candidate');
  armTimer();
  let votes = 1;
  node.peers.forEach(async (peer) => {
    const res = await rpc(peer, 'requestVote', { lastIndex: lastIndex(), lastTerm: lastTerm() });
    if (res?.granted && role === 'candidate' && ++votes >= QUORUM) lead();
  });
}

async function lead() {
  const term = s.term;
  setRole('leader');
  clearTimeout(electionTimer);
  leaders.add({ term });
  progress = Object.fromEntries(node.peers.map((p) => [p, { next: s.log.length, match: 0, acked: 0 }]));
  reads = [];
  s.log.push({ term }); // no-op
  persist();
  while (s.term === term) {
    node.peers.forEach(replicate);
    await sleep(HEARTBEAT_MS);
  }
}

async function replicate(peer) {
  const p = progress[peer];
  const sentRound = round;
  const prev = p.next - 1;
  const entries = s.log.slice(p.next);
  const res = await rpc(peer, 'append', { prev, prevTerm: s.log[prev].term, entries, commit });
  if (!res) return;
  p.acked = Math.max(p.acked, sentRound);
  if (res.ok) {
    p.match = Math.max(p.match, prev + entries.length);
    p.next = p.match + 1;
    const n = [lastIndex(), ...node.peers.map((x) => progress[x].match)].sort((a, b) => b - a)[QUORUM - 1];
    if (s.log[n].term === s.term) commitTo(n);
  } else if (p.next === prev + 1) {
    p.next = Math.max(p.match + 1, prev);
    replicate(peer);
  }
  serveReads();
}

function serveReads() {
  if (s.log[commit].term !== s.term) return;
  reads = reads.filter((read) => {
    const acks = 1 + node.peers.filter((x) => progress[x].acked >= read.round).length;
    if (acks < QUORUM) return true;
    read.resolve({ ok: true, value: kv.get(read.key) ?? '' });
    return false;
  });
}

function commitTo(n) {
  commit = Math.max(commit, n);
  while (lastApplied < commit) {
    const { cmd } = s.log[++lastApplied];
    if (!cmd) continue;
    if (cmd.seq > (sessions.get(cmd.client)?.seq ?? 0)) {
      sessions.set(cmd.client, { seq: cmd.seq, value: execute(cmd) });
    }
    const { value } = sessions.get(cmd.client);
    applied.add({ index: lastApplied, client: cmd.client, seq: cmd.seq });
    const id = `${cmd.client}/${cmd.seq}`;
    waiting.get(id)?.({ ok: true, value });
    waiting.delete(id);
  }
}

function execute({ op, key, value }) {
  const old = kv.get(key) ?? '';
  if (op === 'get') return old;
  kv.set(key, op === 'put' ? value : old + value);
}

node.on('request', (cmd) => {
  if (role !== 'leader') return { ok: false, leader: leaderId };
  if (cmd.op === 'get') {
    return new Promise((resolve) => {
      reads.push({ round: ++round, key: cmd.key, resolve });
      node.peers.forEach(replicate);
    });
  }
  s.log.push({ term: s.term, cmd });
  persist();
  node.peers.forEach(replicate);
  return new Promise((resolve) => waiting.set(`${cmd.client}/${cmd.seq}`, resolve));
});

node.on('requestVote', (req, from) => {
  observe(req.term);
  const fresh = req.lastTerm > lastTerm() || (req.lastTerm === lastTerm() && req.lastIndex >= lastIndex());
  const granted = req.term === s.term && fresh && (s.votedFor ?? from) === from;
  if (granted) {
    s.votedFor = from;
    persist();
    armTimer();
  }
  return { term: s.term, granted };
});

node.on('append', (req, from) => {
  observe(req.term);
  if (req.term < s.term) return { term: s.term };
  setRole('follower');
  leaderId = from;
  armTimer();
  if (s.log[req.prev]?.term !== req.prevTerm) return { term: s.term, ok: false };
  req.entries.forEach((e, k) => {
    const i = req.prev + 1 + k;
    if (s.log[i]?.term === e.term) return;
    s.log.length = i;
    s.log.push(e);
  });
  if (req.entries.length) persist();
  commitTo(Math.min(req.commit, req.prev + req.entries.length));
  return { term: s.term, ok: true };
});

armTimer();
