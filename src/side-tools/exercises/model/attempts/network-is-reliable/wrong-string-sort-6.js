// Sorts the numbers in a batch as strings, so order 10 comes before order 9 and order 9 is skipped.
let n=0,last=-1; const pending={};
node.on('order',({pizza})=>{pending[n++]=pizza});
if(node.id==='app') setInterval(()=>{ if(Object.keys(pending).length) node.send('kitchen','batch',pending) },200);
node.on('ack',({last})=>{ for(const s of Object.keys(pending)) if(+s<=last) delete pending[s] });
node.on('batch',b=>{ for(const s of Object.keys(b).sort()) if(+s>last){ oven.bake(b[s]); last=+s } node.send('app','ack',{last}) });
