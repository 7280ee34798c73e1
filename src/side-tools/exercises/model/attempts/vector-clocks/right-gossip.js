let vs=[],n=0;
const covers=(a,b)=>Object.keys(b).every(k=>(a[k]??0)>=b[k]);
function take(v){ if(vs.some(x=>x.text===v.text||covers(x.c,v.c)))return; vs=[...vs.filter(x=>!covers(v.c,x.c)),v]; screen.show(vs.map(x=>x.text)); }
node.on('edit',({text})=>{const c={};for(const v of vs)for(const k in v.c)c[k]=Math.max(c[k]??0,v.c[k]);c[node.id]=++n;vs=[];take({text,c})});
node.on('sync',l=>l.forEach(take));
setInterval(()=>node.peers.forEach(p=>node.send(p,'sync',vs)),300);
