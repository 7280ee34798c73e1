// Saves the key after the charge in a separate write.
node.on('pay',async({amount})=>{const key=crypto.randomUUID();await retry('bank','charge',{key,amount})});
node.on('charge',({key,amount},from)=>{if(!node.disk.get(key)){ledger.charge({amount});node.disk.set(key,1)}return true});
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
