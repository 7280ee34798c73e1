node.on('pay', () => 'failed');
