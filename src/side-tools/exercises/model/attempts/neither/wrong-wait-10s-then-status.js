node.on('pay', async ({order, amount}) => {
  try { return await node.call('bank','charge',{order,amount},{timeout:500}) === 'charged' ? 'paid' : 'failed'; }
  catch (e) { await sleep(10000); try { return await node.call('bank','status',{order})==='charged'?'paid':'failed' } catch { return 'unknown' } }
});
