// No write-back, and the writer stores its own copy only after the acknowledgement.
let cur={t:0,v:0},n=0;const put=x=>{if(x.t>cur.t)cur=x;return true};
node.on('put',put);node.on('get',()=>cur);
const any=(k,b)=>new Promise(res=>{let done=false;node.peers.forEach(async p=>{while(!done){try{const r=await node.call(p,k,b);done=true;res(r)}catch{}}})});
node.on('write',async v=>{const x={t:++n,v};await any("put",x);put(x)});
node.on('read',async()=>{const r=await any('get');put(r);const x=cur;return x.v});
