node.on('campaign', () => Date.now() * 5 + 'abcde'.indexOf(node.id));
