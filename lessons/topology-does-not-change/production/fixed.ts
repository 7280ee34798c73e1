import type { Server } from 'node:http';

// ---cut---
// Longer than callers keep the old address.
const DRAIN_MS = 10_000;

export function onSigterm(server: Server) {
  // Or a busy keep-alive caller never leaves.
  server.prependListener('request', (_, res) =>
    res.setHeader('Connection', 'close'),
  );
  setTimeout(() => {
    // Waits for requests that are running.
    server.close(() => process.exit(0));
  }, DRAIN_MS);
  // A stuck request would block close forever.
  setTimeout(() => process.exit(1), 25_000);
}
