// Gossips only the last three posts.
const add=t=>{if(!feed.list().includes(t))feed.add(t)};node.on('post',({text})=>add(text));
node.on('sync',l=>{l.forEach(add)});setInterval(()=>{for(const p of node.peers)node.send(p,'sync',feed.list().slice(-3))},1000);
