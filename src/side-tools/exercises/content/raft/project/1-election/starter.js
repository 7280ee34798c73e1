let term = 0;
let timer;

function resetElectionTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 300 + Math.random() * 300);
}

function campaign() {
  term++;
  node.show(`term ${term}`);
  resetElectionTimer();
  // TODO: vote for yourself.
  for (const peer of node.peers) {
    node.send(peer, 'requestVote', { term });
  }
}

node.on('requestVote', (request, candidate) => {
  // TODO: adopt a higher term, and vote once per term.
  node.send(candidate, 'vote', {
    term: request.term,
    granted: false,
  });
});

node.on('vote', (reply, voter) => {
  console.log(voter, reply);
  // TODO: with a majority, call leaders.add({ term }),
  // and send heartbeats.
});

// TODO: handle heartbeats.

resetElectionTimer();
