// @ts-check
// Exits with a message unless this Node is in `engines.node` of package.json, which is the range that Vite needs.
// It is CommonJS with old syntax, so that an old Node gets as far as the message.
const { engines } = require('../../../package.json');

const [major, minor] = process.versions.node.split('.').map(Number);
const ranges = engines.node.split(' || ').map((range) => {
  const [minMajor, minMinor] = range.replace(/^\D+/, '').split('.').map(Number);
  const isOpen = range.startsWith('>=');
  return {
    isMet:
      major === minMajor ? Number(minor) >= Number(minMinor) : isOpen && Number(major) > Number(minMajor),
    text: `${minMajor}.${minMinor} or ${isOpen ? 'newer' : `a later ${minMajor}.x`}`,
  };
});

if (!ranges.some(({ isMet }) => isMet)) {
  console.error(
    `Faultline needs Node ${ranges.map(({ text }) => text).join(', or Node ')}. This is Node ${process.versions.node}.\n` +
      'Install a supported one (https://nodejs.org, or your version manager) and run the same command again.',
  );
  process.exit(1);
}
