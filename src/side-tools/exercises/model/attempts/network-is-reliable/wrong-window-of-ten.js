// Remembers only the last ten order numbers, so a very late copy is baked again.
let n=0; const seen=[];
node.on('order',async({pizza})=>{ const seq=n++; for(;;) try { await node.call('kitchen','bake',{seq,pizza}); return } catch {} });
node.on('bake',({seq,pizza})=>{ if(seen.includes(seq)) return; seen.push(seq); if(seen.length>10) seen.shift(); oven.bake(pizza) });
