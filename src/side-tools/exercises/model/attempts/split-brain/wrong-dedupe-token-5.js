// Resends under one token; the store treats an equal token as already written.
node.on('save',async({text})=>{for(;;){try{const l=await node.call('lock','acquire');if(l&&await rpc('store','write',{text,token:l.token}))return}catch{}await sleep(1100+Math.random()*500)}});
node.on('write',({text,token},from)=>{if(token<(node.disk.get('m')??0))return false;if(token===node.disk.get('m'))return true;node.disk.set('m',token);file.write({text,token});return true});
async function rpc(p,k,b){for(;;){try{return await node.call(p,k,b)}catch{}}}
