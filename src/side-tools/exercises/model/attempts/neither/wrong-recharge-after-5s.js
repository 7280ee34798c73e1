node.on('pay', async ({order, amount}) => {
  try { return await node.call('bank','charge',{order,amount},{timeout:500}) === 'charged' ? 'paid' : 'failed'; }
  catch (e) { await sleep(5000); try { if (await node.call('bank','status',{order})==='charged') return 'paid'; return await node.call('bank','charge',{order,amount})==='charged'?'paid':'unknown' } catch { return 'unknown' } }
});
