// Send uses max of clock and wall time without a tick.
let c=0;node.on('tell',({to,text})=>{c=Math.max(c,Date.now());journal.write({event:'send',text,stamp:c});node.send(to,'m',{text,t:c})});
node.on('m',({text,t})=>{c=Math.max(c,t)+1;journal.write({event:'receive',text,stamp:c})});
