const known = new Set();
const replaced = new Set();
function merge(state) {
  for (const text of state.known) known.add(text);
  for (const text of state.replaced) replaced.add(text);
  screen.show([...known].filter((text) => !replaced.has(text)));
}
node.on('edit', ({ text }) => merge({ known: [text], replaced: [...known] }));
node.on('state', merge);
setInterval(() => {
  for (const peer of node.peers) node.send(peer, 'state', { known: [...known], replaced: [...replaced] });
}, 700);
