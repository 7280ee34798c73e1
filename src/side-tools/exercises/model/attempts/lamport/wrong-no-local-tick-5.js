// Receive does not tick when the local clock is ahead.
let c=0;node.on('tell',({to,text})=>{c++;journal.write({event:'send',text,stamp:c});node.send(to,'m',{text,t:c})});
node.on('m',({text,t})=>{c=Math.max(c,t+1);journal.write({event:'receive',text,stamp:c})});
