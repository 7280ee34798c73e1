// Acknowledges but drops orders beyond a window of 8.
let n=0,next=0;const buf={};
node.on('order',({pizza})=>{rpc('kitchen','bake',{i:n++,pizza})});
node.on('bake',({i,pizza})=>{if(i<next+8)buf[i]=pizza;while(next in buf)oven.bake(buf[next++])});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
