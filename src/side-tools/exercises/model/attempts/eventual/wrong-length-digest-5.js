// Skips merging when the remote feed is no longer than ours.
const add=t=>{if(!feed.list().includes(t))feed.add(t)};node.on('post',({text})=>add(text));
node.on('sync',l=>{if(l.length>feed.list().length)l.forEach(add)});setInterval(()=>{for(const p of node.peers)node.send(p,'sync',feed.list())},1000);
