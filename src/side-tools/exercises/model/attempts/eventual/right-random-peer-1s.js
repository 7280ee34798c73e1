const add=t=>{if(!feed.list().includes(t))feed.add(t)};
node.on('post',({text})=>add(text)); node.on('sync',l=>l.forEach(add));
setInterval(()=>{for(const p of [node.peers[Math.floor(Math.random()*node.peers.length)]])node.send(p,'sync',feed.list())},1000);
