enum R { Paid='paid', Unknown='unknown' }
node.on('pay', async ({order, amount}) => {
  try { return await node.call('bank','charge',{order,amount},{timeout:500}) === 'charged' ? 'paid' : 'failed'; }
  catch (e) { for (let i: number=0;i<4;i++){ try { if (await node.call('bank','status',{order})==='charged') return R.Paid; } catch {} await sleep(100*2**i); } return R.Unknown; }
});
