let state = { term: 0, votedFor: null };
let votes = 0;

function update(term, votedFor) {
  state = { term, votedFor };
  node.show(`T${term} for ${votedFor ?? '?'}`);
}

node.on('campaign', async () => {
  while (true) {
    const term = state.term + 1;
    update(term, node.id);
    votes = 1;
    for (const peer of node.peers) {
      node.send(peer, 'request', { term });
    }
    await sleep(100);
    if (state.term === term && votes >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});

node.on('request', ({ term }, candidate) => {
  if (term > state.term) update(term, candidate);
  node.send(candidate, 'vote', state);
});

node.on('vote', ({ term, votedFor }) => {
  if (term > state.term) update(term, null);
  if (term === state.term && votedFor === node.id) votes++;
});
