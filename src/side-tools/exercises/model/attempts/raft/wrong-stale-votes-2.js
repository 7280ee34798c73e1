// Counts votes from earlier terms.
let state = node.disk.get('s') ?? { term: 0, votedFor: null };
let votes = new Set();
function update(term, votedFor) { state = { term, votedFor }; node.disk.set('s', state); }
node.on('campaign', async () => {
  while (true) {
    const term = state.term + 1;
    update(term, node.id);
    votes = new Set([node.id]);
    for (const p of node.peers) node.send(p, 'request', { term });
    await sleep(100);
    if (state.term === term && votes.size >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});
node.on('request', ({ term }, c) => { if (term > state.term) update(term, c); node.send(c, 'vote', state); });
node.on('vote', ({ term, votedFor }, from) => {
  if (term > state.term) update(term, null);
  if (votedFor === node.id) votes.add(from);
});
