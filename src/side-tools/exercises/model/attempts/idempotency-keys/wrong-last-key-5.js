// Remembers only the last key per shop.
node.on('pay',async({amount})=>{const key=crypto.randomUUID();await retry('bank','charge',{key,amount})});
node.on('charge',({key,amount},from)=>{if(ledger.list().filter(c=>c.from===from).at(-1)?.key!==key)ledger.charge({amount,key,from});return true});
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
