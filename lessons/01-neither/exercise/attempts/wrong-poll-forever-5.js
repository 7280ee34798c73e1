// Polls until charged; never returns if the charge was lost.
node.on('pay',async({order,amount})=>{
try{return await node.call('bank','charge',{order,amount})==='charged'?'paid':'failed'}catch{}
for(let i=0;;i++){try{if(await node.call('bank','status',{order})==='charged')return 'paid';}catch{}}
return 'unknown'})
