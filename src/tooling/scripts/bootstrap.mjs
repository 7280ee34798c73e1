// @ts-check
// Checks the Node version and installs dependencies. Runs before `npm start`, `npm test` and `npm run build`.
// It has no static imports, because an old Node would fail on them before reaching the version check.
const MIN_NODE_VERSION = 20;
const nodeVersion = Number(process.versions.node.split('.')[0]);

if (nodeVersion < MIN_NODE_VERSION) {
  console.error(
    `Faultline needs Node ${MIN_NODE_VERSION} or newer, and this is Node ${process.versions.node}.\n` +
      'Install a newer one (https://nodejs.org, or your version manager) and run the same command again.',
  );
  process.exit(1);
}

import('./install.mjs')
  .then(({ install }) => install())
  .catch((error) => {
    console.error(error instanceof Error ? error.message : error);
    process.exit(1);
  });
