// The sweep spares blobs for an hour, but the insert of their image can take longer.
const SECOND = 1000;

design({
  nodes: ['pusher', 'gc'],
  tables: { blobs: {}, images: {} },
  calls: [
    ['pusher', 'push'],
    ['gc', 'sweep'],
  ],
  faults: ['pause', 'delay'],
  always: {
    'Every image has its blob': ({ tables }) =>
      tables.images.every((image) => tables.blobs.some((blob) => blob.id === image.blob)),
  },
});

node.on('push', async () => {
  try {
    await db.insert('blobs', { id: 1, at: Date.now() });
    await sleep(20 * SECOND);
    if (await db.get('blobs', 1)) await db.insert('images', { blob: 1 });
  } catch {
    return 'failed';
  }
});

node.on('sweep', async () => {
  try {
    const blobs = await db.select('blobs', { at: { lt: Date.now() - 3600 * SECOND } });
    const images = await db.select('images', {});
    for (const { id } of blobs) if (!images.some((image) => image.blob === id)) await db.delete('blobs', { id });
  } catch {
    return 'failed';
  }
});
