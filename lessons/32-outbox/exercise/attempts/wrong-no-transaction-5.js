// Payment and outbox are separate writes.
const get=()=>node.disk.get('o')||[];
node.on('pay',({order})=>{payments.record({order});node.disk.append('o',order)});
(async()=>{for(;;){const q=get();if(!q.length){await sleep(200);continue}await retry('warehouse','ship',{order:q[0]});node.disk.set('o',get().slice(1))}})();
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
