let vs=[];const dead=new Set(),seen=new Set();
function take(v){if(seen.has(v.text))return;seen.add(v.text);v.old.forEach(t=>dead.add(t));vs=[...vs,v].filter(x=>!dead.has(x.text));screen.show(vs.map(x=>x.text))}
node.on('v',take);
node.on('edit',({text})=>{const v={text,old:vs.map(x=>x.text)};take(v);node.peers.forEach(async p=>{for(;;)try{return await node.call(p,'v',v)}catch{}})});
