let c=0;
node.on('tell',async({to,text})=>{c++;journal.write({event:'send',text,stamp:c});node.send(to,'m',{text,stamp:c})});
node.on('m',({text,stamp})=>{c+=100;journal.write({event:'receive',text,stamp:c})});
