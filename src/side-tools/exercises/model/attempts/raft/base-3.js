let state = node.disk.get('s') ?? { term: 0, votedFor: null };
const set = s => { node.disk.set('s', s); state = s; };
let votes = new Set();
node.on('campaign', async () => {
  
  while (true) {
    const term = state.term + 1;
    set({ term, votedFor: node.id });
    for (const p of node.peers) node.send(p, 'request', { term });
    await sleep(100);
    if (state.term === term && votes.size >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});
node.on('request', ({ term }, from) => {
  if (term > state.term) set({ term, votedFor: from });
  node.send(from, 'vote', state);
});
node.on('vote', ({ term, votedFor }, from) => {
  if (term > state.term) set({ term, votedFor: null });
  if (term === state.term && votedFor === node.id) votes.add(from);
});
