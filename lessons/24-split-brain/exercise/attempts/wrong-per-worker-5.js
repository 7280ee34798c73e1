// Keeps one fence per worker.
node.on('save',async({text})=>{for(;;){try{const l=await node.call('lock','acquire');if(l&&await node.call('store','write',{text,token:l.token}))return}catch{}await sleep(1100+Math.random()*500)}});
node.on('write',({text,token},from)=>{if(token<(node.disk.get(from)??0))return false;node.disk.set(from,token);file.write({text,token});return true});
