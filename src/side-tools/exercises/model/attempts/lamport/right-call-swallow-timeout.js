let c=0;
node.on('tell',async({to,text})=>{c++;journal.write({event:'send',text,stamp:c});await node.call(to,'m',{text,stamp:c}).catch(()=>{})});
node.on('m',({text,stamp})=>{c=Math.max(c,stamp)+1;journal.write({event:'receive',text,stamp:c})});
