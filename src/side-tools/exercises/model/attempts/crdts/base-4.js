const adds={},dead=new Set();let n=0;const show=()=>screen.show([...new Set(Object.keys(adds).filter(t=>!dead.has(t)).map(t=>adds[t]))]);
function rx(m){Object.assign(adds,m.a);m.d.forEach(t=>dead.add(t));show()}node.on('m',rx);
function go(m){rx(m);for(const p of node.peers)rpc(p,'m',m)}
node.on('add',({item})=>{go({a:{[node.id+n++]:item},d:[]})});
node.on('remove',({item})=>{go({a:{},d:Object.keys(adds).filter(t=>adds[t]===item)})});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
