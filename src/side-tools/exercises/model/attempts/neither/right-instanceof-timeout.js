node.on('pay', async ({order, amount}) => {
  try { return await node.call('bank','charge',{order,amount},{timeout:5000}) === 'charged' ? 'paid' : 'failed'; }
  catch (e) { if (e instanceof TimeoutError) return 'unknown'; throw e; }
});
