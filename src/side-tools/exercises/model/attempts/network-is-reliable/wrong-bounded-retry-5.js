// Gives up after 30 tries.
let n=0,next=0;const buf={};
node.on('order',({pizza})=>{rpc('kitchen','bake',{i:n++,pizza})});
node.on('bake',({i,pizza})=>{buf[i]=pizza;while(next in buf)oven.bake(buf[next++])});
async function rpc(p,k,b){for(let t=0;t<30;t++){try{return await node.call(p,k,b)}catch{}}}
