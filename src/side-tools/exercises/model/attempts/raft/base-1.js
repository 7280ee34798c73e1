let state = node.disk.get('s') ?? { term: 0, votedFor: null };
const save = (s) => { state = s; node.disk.set('s', s); };
let votes = new Set();
node.on('campaign', async () => {
  while (true) {
    const term = state.term + 1;
    save({ term, votedFor: node.id });
    votes = new Set([node.id]);
    for (const p of node.peers) node.send(p, 'request', { term });
    await sleep(100);
    if (state.term === term && votes.size >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});
node.on('request', ({ term }, from) => {
  if (term > state.term || (term === state.term && !state.votedFor)) save({ term, votedFor: from });
  node.send(from, 'vote', state);
});
node.on('vote', ({ term, votedFor }, from) => {
  if (term > state.term) save({ term, votedFor: null });
  if (term === state.term && votedFor === node.id) votes.add(from);
});
