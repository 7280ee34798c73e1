// Drains at most one buffered successor.
let n=0,next=0;const buf={};
node.on('order',({pizza})=>{rpc('kitchen','bake',{i:n++,pizza})});
node.on('bake',({i,pizza})=>{buf[i]=pizza;for(let k=0;k<2&&next in buf;k++)oven.bake(buf[next++])});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
