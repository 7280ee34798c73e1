// Gives up after twelve tries with capped backoff, so a cut of a minute loses an order.
let n=0;
node.on('order',async({pizza})=>{ const seq=n++; for(let i=0;i<12;i++) try { await node.call('kitchen','bake',{seq,pizza}); return } catch { await sleep(Math.min(5000,100*2**i)) } });
let next=0; const held=new Map();
node.on('bake',({seq,pizza})=>{ if(seq>=next) held.set(seq,pizza); while(held.has(next)){ oven.bake(held.get(next)); held.delete(next++);} return next; });
