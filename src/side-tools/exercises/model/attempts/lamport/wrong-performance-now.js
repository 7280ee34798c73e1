let c=0;
node.on('tell',async({to,text})=>{c=Math.max(c+0.001,performance.now());journal.write({event:'send',text,stamp:c});node.send(to,'m',{text,stamp:c})});
node.on('m',({text,stamp})=>{c=Math.max(c+0.001,performance.now());journal.write({event:'receive',text,stamp:c})});
