let mem = { term: node.disk.get('t') ?? 0, votedFor: null };
const get = () => ({ ...mem });
const put = s => { mem = s; node.disk.set('t', s.term); };
node.on('campaign', async () => {
  for (;;) {
    const term = get().term + 1;
    put({ term, votedFor: node.id });
    let votes = 1;
    await Promise.allSettled(node.peers.map(async p => {
      const r = await node.call(p, 'request', { term }, { timeout: 200 });
      if (r.term > get().term) put({ term: r.term, votedFor: null });
      if (r.ok) votes++;
    }));
    if (votes >= 3 && get().term === term) return term;
    await sleep(150 + Math.random() * 300);
  }
});
node.on('request', ({ term }, from) => {
  let s = get();
  if (term > s.term) s = { term, votedFor: null };
  const ok = term === s.term && (s.votedFor ?? from) === from;
  if (ok) s.votedFor = from;
  put(s);
  return { ok, term: s.term };
});
