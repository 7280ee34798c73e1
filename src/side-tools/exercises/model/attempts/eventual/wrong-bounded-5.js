// Gives up after 100 tries.
const add=t=>{if(!feed.list().includes(t))feed.add(t);return true};node.on('add',add);
node.on('post',({text})=>{add(text);for(const p of node.peers)(async()=>{for(let i=0;i<100;i++)try{return await node.call(p,'add',text)}catch{}})()});
