import type { Server } from 'node:http';

const sleep = (ms: number) =>
  new Promise((resolve) => setTimeout(resolve, ms));
// ---cut---
// The longest TTL, plus the network's delays.
const DRAIN_MS = 10_000;

// Remove this server's address first.
export async function onSigterm(server: Server) {
  // A stuck request would block close forever.
  setTimeout(() => process.exit(1), 25_000);
  let isBusy = false;
  server.prependListener('request', (_, res) => {
    isBusy = true;
    // Or a busy keep-alive caller never leaves.
    res.setHeader('Connection', 'close');
  });
  await sleep(DRAIN_MS);
  // Wait for a quiet second, for up to 10 s.
  for (let i = 0; i < 10 && isBusy; i++) {
    isBusy = false;
    await sleep(1000);
  }
  // Waits for requests that are running.
  server.close(() => process.exit(0));
}
