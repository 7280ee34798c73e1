node.on('pay', () => 'unknown');
