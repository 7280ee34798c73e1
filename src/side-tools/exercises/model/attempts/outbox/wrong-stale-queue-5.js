// Relay overwrites the queue with a stale copy.
const get=()=>node.disk.get('o')||[];
node.on('pay',({order})=>{node.transaction(()=>{payments.record({order});node.disk.append('o',order)})});
(async()=>{for(;;){const q=get();if(!q.length){await sleep(200);continue}await retry('warehouse','ship',{order:q[0]});node.disk.set('o',q.slice(1))}})();
async function retry(to,k,b){for(;;){try{return await node.call(to,k,b)}catch{}}}
