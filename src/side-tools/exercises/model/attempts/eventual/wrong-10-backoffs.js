// Gives up after 10 tries with doubling backoff (about 55 s).
const add = (text) => { if (!feed.list().includes(text)) feed.add(text); };
async function deliver(p, text) {
  for (let i = 0; i < 10; i++) { try { return await node.call(p, 'share', { text }); } catch { await sleep(100 * 2 ** i); } }
}
node.on('post', ({ text }) => { add(text); for (const p of node.peers) deliver(p, text); });
node.on('share', ({ text }) => { add(text); });
