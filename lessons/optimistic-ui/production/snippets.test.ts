import { afterEach, expect, it, vi } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => vi.unstubAllGlobals());

const draft = { id: 'c1', text: 'Happy birthday' };
const request = new Request('https://photos.example/comments', { method: 'POST' });

/** Sends twice to a server whose first answer gets lost. A PUT replaces the comment at its URL. */
async function sendTwice(send: () => Promise<string>) {
  const comments = new Set<string>();
  let calls = 0;
  vi.stubGlobal('fetch', async (url: unknown, init?: RequestInit) => {
    calls++;
    comments.add(init?.method === 'PUT' ? String(url) : `/comments/${calls}`);
    if (calls === 1) throw new TypeError('fetch failed');
    return new Response(null, { status: 204 });
  });
  return { labels: [await send(), await send()], comments: comments.size };
}

it('after a lost answer, only the broken version says "not sent" and posts twice', async () => {
  expect(await sendTwice(() => broken.send(request))).toEqual({ labels: ['not sent', 'sent'], comments: 2 });
  expect(await sendTwice(() => fixed.send(draft))).toEqual({ labels: ['sending', 'sent'], comments: 1 });
});

it.each([
  [200, 'sending'],
  [201, 'sent'],
  [202, 'sending'],
  [422, 'refused'],
  [504, 'sending'],
])('the fixed version labels status %i as %s', async (status, label) => {
  vi.stubGlobal('fetch', async () => new Response(null, { status }));
  expect(await fixed.send(draft)).toBe(label);
});
