// Deduplicates by highest sequence number despite reordering.
let n=0;const hi={};node.on('add',({i,text},f)=>{if(i>(hi[f]||0)){hi[f]=i;feed.add(text)}return true});
node.on('post',({text})=>{feed.add(text);const i=++n;for(const p of node.peers)retry(p,'add',{i,text})});
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
