// Key counter resets at a crash.
let n=0;node.on('pay',async({amount})=>{const key=node.id+(++n);await retry('bank','charge',{key,amount})});
node.on('charge',({key,amount},from)=>{if(!ledger.list().some(c=>c.key===key))ledger.charge({amount,key,from});return true});
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
