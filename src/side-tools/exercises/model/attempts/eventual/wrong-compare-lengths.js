const add=t=>{if(!feed.list().includes(t))feed.add(t)};
node.on('post',({text})=>add(text)); node.on('sync',l=>{if(l.length!==feed.list().length)l.forEach(add)});setInterval(()=>node.peers.forEach(p=>node.send(p,'sync',feed.list())),500)
