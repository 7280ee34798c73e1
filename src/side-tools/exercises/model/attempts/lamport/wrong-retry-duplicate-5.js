// Retries on timeout without deduplication.
let c=0;node.on('tell',({to,text})=>{c++;journal.write({event:'send',text,stamp:c});retry(to,'m',{text,t:c})});
node.on('m',({text,t})=>{c=Math.max(c,t)+1;journal.write({event:'receive',text,stamp:c})});
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
