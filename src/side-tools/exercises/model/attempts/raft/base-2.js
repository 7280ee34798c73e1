let state = node.disk.get('s') ?? { term: 0, votedFor: null };
const save = (s) => { state = s; node.disk.set('s', s); };
let votes = new Set();
node.on('campaign', async () => {
  while (true) {
    const term = state.term + 1;
    save({ term, votedFor: node.id });
    votes = new Set([node.id]);
    for (const peer of node.peers) node.send(peer, 'request', { term });
    await sleep(100);
    if (state.term === term && votes.size >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});
node.on('request', ({ term }, candidate) => {
  if (term > state.term) save({ term, votedFor: candidate });
  node.send(candidate, 'vote', state);
});
node.on('vote', ({ term, votedFor }, from) => {
  if (term > state.term) save({ term, votedFor: null });
  if (term === state.term && votedFor === node.id) votes.add(from);
});
