let state = node.disk.get('state') ?? { term: 0 };
let voters = [];

function save(term, votedFor) {
  state = { term, votedFor };
  node.disk.set('state', state);
}

node.on('campaign', async () => {
  while (true) {
    const term = state.term + 1;
    save(term, node.id);
    voters = [node.id];
    for (const peer of node.peers) {
      node.send(peer, 'request', { term });
    }
    await sleep(100);
    if (state.term === term && voters.length >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});

node.on('request', ({ term }, candidate) => {
  if (term > state.term) save(term, candidate);
  node.send(candidate, 'vote', state);
});

node.on('vote', ({ term, votedFor }, voter) => {
  if (term > state.term) save(term, null);
  if (term === state.term && votedFor === node.id) {
    voters.push(voter);
  }
});
