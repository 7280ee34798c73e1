import { expect, it } from 'vitest';
import { startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

const draft = { id: 'c1', text: 'Happy birthday' };

it('the broken version says "not sent" for a comment that has arrived', async () => {
  const service = await startService('lost');
  expect(await broken.send(new Request(service.url, { method: 'POST' }))).toBe('not sent');
  expect(service.requests).toHaveLength(1);
});

it('the fixed version says "sending" through two failures, and puts every try to the same address', async () => {
  const { requests } = await startService('lost', 'silence', 204);
  const send = () => fixed.send(draft);
  expect([await send(), await send(), await send()]).toEqual(['sending', 'sending', 'sent']);
  expect(requests.map(({ method, url }) => `${method} ${url}`)).toEqual(Array(3).fill('PUT /comments/c1'));
});

it.each([
  [200, 'sending'],
  [201, 'sent'],
  [202, 'sending'],
  [302, 'sending'],
  [422, 'refused'],
  [504, 'sending'],
  ['slow body', 'sent'],
  ['broken body', 'sent'],
] as const)(
  'the fixed version labels the reply %j as %s, and leaves no body unread',
  async (reply, label) => {
    const service = await startService(reply);
    expect(await fixed.send(draft)).toBe(label);
    expect(service.countUnreadBodies()).toBe(0);
  },
);
