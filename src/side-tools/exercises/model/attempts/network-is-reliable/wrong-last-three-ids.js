let seq=0; node.on('order',async({pizza})=>{const n=crypto.randomUUID(); for(let i=0;;i++){try{await node.call('kitchen','bake',{n,pizza});return}catch{await sleep(0)}}});
let s=[]; node.on('bake',({n,pizza})=>{if(!s.includes(n)){oven.bake(pizza);s=[...s,n].slice(-3)}})
