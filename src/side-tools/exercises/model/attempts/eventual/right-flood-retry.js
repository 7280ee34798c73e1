const add=t=>{if(!feed.list().includes(t))feed.add(t)};
async function push(p,t){for(let i=0;;i++){try{return await node.call(p,'p',t)}catch{}}}
function got(t){if(feed.list().includes(t))return;add(t);node.peers.forEach(p=>push(p,t))}
node.on('post',({text})=>got(text));node.on('p',got);
