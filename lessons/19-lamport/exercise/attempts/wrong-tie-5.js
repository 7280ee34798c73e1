// Increments and then adopts only a strictly larger stamp.
let c=0;node.on('tell',({to,text})=>{c++;journal.write({event:'send',text,stamp:c});node.send(to,'m',{text,t:c})});
node.on('m',({text,t})=>{c++;if(t>c)c=t+1;journal.write({event:'receive',text,stamp:c})});
