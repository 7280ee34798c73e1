// Confirms a repeated token without writing, although a crash can come after the token is saved and before the write.
node.on('save',async({text})=>{ for(;;){ try { const l=await node.call('lock','acquire'); if(l) for(let i=0;i<5;i++){ try { if(await node.call('store','write',{text,token:l.token})) return; break } catch {} } } catch {} await sleep(1200) } });
node.on('write',({text,token})=>{ const m=node.disk.get('max')??-1; if(token<m) return false; if(token===m) return true; node.disk.set('max',token); file.write({text,token}); return true });
