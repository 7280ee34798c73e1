node.on('campaign', () => Math.floor(Date.now()) * 100 + node.id.charCodeAt(node.id.length - 1) % 100);
