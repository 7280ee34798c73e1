// @ts-check
// Checks the Node version and installs dependencies. Runs before `npm start`, `npm test` and most other scripts.
// `install.mjs` is imported late, because an old Node would fail on it before reaching the version check.
import './check-node.cjs';

import('./install.mjs')
  .then(({ install }) => install())
  .catch((error) => {
    console.error(error instanceof Error ? error.message : error);
    process.exit(1);
  });
