class Outbox<T> { private n=0; constructor(public pending = new Map<number,T>()){} add(x:T){this.pending.set(this.n++,x)} }
const o=new Outbox<string>();
node.on('order',({pizza})=>{o.add(pizza)});
if(node.id==='app') setInterval(()=>{for(const [n,pizza] of o.pending) node.send('kitchen','bake',{n,pizza})},100);
node.on('ack',n=>{o.pending.delete(n)});
let next=0; node.on('bake',({n,pizza},from)=>{ if(n===next){oven.bake(pizza);next++} if(n<next) node.send(from,'ack',n)});
