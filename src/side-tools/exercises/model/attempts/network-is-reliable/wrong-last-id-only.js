let seq=0; node.on('order',async({pizza})=>{const n=seq++; for(let i=0;;i++){try{await node.call('kitchen','bake',{n,pizza});return}catch{await sleep(0)}}});
let last; node.on('bake',({n,pizza})=>{if(n!==last)oven.bake(pizza);last=n})
