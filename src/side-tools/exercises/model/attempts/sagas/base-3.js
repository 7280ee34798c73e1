const get=()=>node.disk.get('o')??[];const done=t=>node.disk.set('o',get().filter(x=>x!==t));
async function undo(trip){await Promise.all(['airline','hotel'].map(c=>rpc(c,'cancel',{trip})));done(trip)}
get().forEach(undo);
node.on('trip',async({trip})=>{node.disk.set('o',[...get(),trip]);const r=await Promise.all(['airline','hotel'].map(c=>node.call(c,'book',{trip}).catch(()=>0)));if(r.every(x=>x==='booked')){done(trip);return 'booked'}undo(trip);return 'cancelled'});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
