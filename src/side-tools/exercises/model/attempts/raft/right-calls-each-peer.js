const getTerm = () => node.disk.get('term') ?? 0;
function grant(term) {
  const isGranted = term > getTerm();
  if (isGranted) node.disk.set('term', term);
  return { isGranted, term: getTerm() };
}
node.on('request', grant);
node.on('campaign', async () => {
  for (; ; await sleep(Math.random() * 500)) {
    const { term } = grant(getTerm() + 1);
    const replies = await Promise.all(
      node.peers.map((peer) => node.call(peer, 'request', term, { timeout: 200 }).catch(() => ({ term: 0 }))),
    );
    if (replies.filter((reply) => reply.isGranted).length >= 2) return term;
    grant(Math.max(...replies.map((reply) => reply.term)));
  }
});
