let s={t:0,v:0};
const take=x=>{if(x.t>s.t)s=x};
node.on('get',()=>s); node.on('put',x=>{take(x);return true});
async function q(k,b){for(let i=0;;i++){try{return await Promise.any(node.peers.map(p=>node.call(p,k,b)))}catch{}} return s}
node.on('write',async v=>{s={t:s.t+1,v}; await q('put',s)});
node.on('read',async()=>{ const r=await q('get',null); take(r); const x=s; await q('put',x); return x.v});
