// Overwrites clock entries instead of taking the maximum.
let vs=[],c={};const le=(a,b)=>Object.keys(a).every(k=>a[k]<=(b[k]||0));
function rx(v){for(const k in v.c)c[k]=v.c[k];if(vs.some(o=>le(v.c,o.c)))return;vs=vs.filter(o=>!le(o.c,v.c));vs.push(v);screen.show(vs.map(o=>o.text))}
node.on('v',rx);
node.on('edit',({text})=>{c[node.id]=(c[node.id]||0)+1;const v={text,c:{...c}};rx(v);for(const p of node.peers)rpc(p,'v',v)});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
