let seq=0; node.on('order',async({pizza})=>{const n=seq++; for(let i=0;;i++){try{await node.call('kitchen','bake',{n,pizza});return}catch{await sleep(100*2**i)}}});
let next=0; const buf=new Map();
node.on('bake',({n,pizza})=>{ buf.set(n,pizza); while(buf.has(next)) oven.bake(buf.get(next++)); return true; });
