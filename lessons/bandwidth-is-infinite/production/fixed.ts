import type {
  Readable,
  Writable,
} from 'node:stream';
import { pipeline } from 'node:stream/promises';
// ---cut---
export async function send(
  source: Readable,
  socket: Writable,
  signal: AbortSignal, // your timeout
) {
  // From node:stream/promises. It pauses the
  // source while the socket's buffer is full.
  await pipeline(source, socket, { signal });
}
