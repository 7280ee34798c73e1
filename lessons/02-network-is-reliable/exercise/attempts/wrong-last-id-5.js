// Stop-and-wait that remembers only the last id.
let n=0,next=0;const buf={};
node.on('order',({pizza})=>{return rpc('kitchen','bake',{i:n++,pizza})});
node.on('bake',({i,pizza})=>{if(buf.last!==i)oven.bake(pizza);buf.last=i});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
