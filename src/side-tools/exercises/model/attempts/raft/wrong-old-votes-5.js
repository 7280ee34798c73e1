// Counts votes from earlier terms.
let s=node.disk.get('s')??{term:0,v:null},votes=new Set();function up(term,v){s={term,v};node.disk.set('s',s)}
node.on('campaign',async()=>{for(;;){const term=s.term+1;up(term,node.id);votes=new Set([node.id]);for(const p of node.peers)node.send(p,'req',{term});await sleep(150);if(s.term===term&&votes.size>=3)return term;await sleep(200+Math.random()*400)}});
node.on('req',({term},c)=>{if(term>s.term)up(term,c);node.send(c,'vote',s)});
node.on('vote',({term,v},f)=>{if(term>s.term)up(term,null);if(v===node.id)votes.add(f)});
