async function ship(order){await retry('warehouse','ship',{order});node.disk.set(order,1)}
node.on('pay',({order})=>{payments.record({order});ship(order)});
for(const {order} of payments.list())if(!node.disk.get(order))ship(order);
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
