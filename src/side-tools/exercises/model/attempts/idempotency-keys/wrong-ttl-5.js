// Keys expire after 60 s.
node.on('pay',async({amount})=>{const key=crypto.randomUUID();await retry('bank','charge',{key,amount})});
node.on('charge',({key,amount},from)=>{if(!ledger.list().some(c=>c.key===key&&Date.now()-c.at<60000))ledger.charge({amount,key,at:Date.now()});return true});
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
