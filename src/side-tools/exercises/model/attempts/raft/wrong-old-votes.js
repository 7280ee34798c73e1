// Counts votes of earlier terms.
let s = node.disk.get('s') ?? { term: 0, voted: null }, votes = new Set();
const save = (term, voted) => { s = { term, voted }; node.disk.set('s', s); };
node.on('campaign', async () => {
  while (true) {
    const term = s.term + 1;
    save(term, node.id);
    votes = new Set([node.id]);
    for (const p of node.peers) node.send(p, 'request', term);
    await sleep(100);
    if (s.term === term && votes.size >= 3) return term;
    await sleep(200 + Math.random() * 400);
  }
});
node.on('request', (term, from) => { if (term > s.term) save(term, from); node.send(from, 'vote', s); });
node.on('vote', ({ term, voted }, from) => {
  if (term > s.term) save(term, null);
  else if (voted === node.id) votes.add(from);
});
