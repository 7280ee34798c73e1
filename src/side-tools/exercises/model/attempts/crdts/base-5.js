const adds=new Map(), gone=new Set(); let n=0;
const draw=()=>screen.show([...new Set([...adds].filter(([t])=>!gone.has(t)).map(([,i])=>i))]);
const push=()=>node.peers.forEach(p=>node.send(p,'state',{a:[...adds],g:[...gone]}));
node.on('add',({item})=>{ left=120; adds.set(node.id+':'+n++,item); draw(); push() });
node.on('remove',({item})=>{ for(const [t,i] of adds) if(i===item) gone.add(t); draw(); push() });
node.on('state',({a,g})=>{ a.forEach(([t,i])=>adds.set(t,i)); g.forEach(t=>gone.add(t)); draw() });
setInterval(push,500);
