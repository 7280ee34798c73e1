node.on('pay', async ({order, amount}) => {
  try { return await node.call('bank','charge',{order,amount}) === 'charged' ? 'paid' : 'failed'; } catch {}
  for (let i=0;i<Infinity;i++) { try { if (await node.call('bank','status',{order}) === 'charged') return 'paid';  n++; } catch {} await sleep(200*2**i); }
});
