import { Readable, Writable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { expect, it } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

/** Sends 1,000 chunks of 1 kB to a socket that takes one per turn of the event loop. Returns the peak of its buffer in bytes. */
async function measurePeak(send: typeof fixed.send) {
  let peak = 0;
  let received = 0;
  const socket = new Writable({
    highWaterMark: 16_000,
    write(chunk: Buffer, _, done) {
      peak = Math.max(peak, this.writableLength);
      received += chunk.length;
      setImmediate(done);
    },
  });
  const source = Readable.from(Array.from({ length: 1000 }, () => Buffer.alloc(1000)));
  await Promise.all([send(source, socket, new AbortController().signal), finished(socket)]);
  expect(received).toBe(1_000_000);
  return peak;
}

it('only the broken version buffers almost the whole source for a slow socket', async () => {
  expect(await measurePeak(broken.send)).toBeGreaterThan(900_000);
  expect(await measurePeak(fixed.send)).toBeLessThanOrEqual(16_000);
});

it('the fixed version fails and closes the source if the socket breaks halfway', async () => {
  let writes = 0;
  const socket = new Writable({
    write: (_chunk, _, done) => done(++writes === 3 ? new Error('Reset') : null),
  });
  const source: Readable = new Readable({ read: () => source.push('chunk') });
  await expect(fixed.send(source, socket, new AbortController().signal)).rejects.toThrow('Reset');
  expect(source.destroyed).toBe(true);
});

it('the fixed version gives up on a reader that has stopped, when its timeout ends', async () => {
  const timer = new AbortController();
  // The error ends a call that ignores its timeout.
  const socket = new Writable({
    write(_chunk, _, done) {
      timer.abort();
      setImmediate(done, new Error('Still waiting'));
    },
  });
  const source: Readable = new Readable({ read: () => source.push('chunk') });
  await expect(fixed.send(source, socket, timer.signal)).rejects.toThrow('aborted');
  expect(source.destroyed).toBe(true);
});
