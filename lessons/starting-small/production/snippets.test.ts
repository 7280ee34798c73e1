import { afterEach, expect, it, vi } from 'vitest';
import { startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

afterEach(() => vi.restoreAllMocks());

const order = { key: 'k1', body: '{"cents":1000}' };
const spyOnLog = () => vi.spyOn(console, 'info').mockImplementation(() => {});

it('the broken version sends no key, so a repeat after a lost reply is a second charge', async () => {
  const { requests } = await startService('lost', 201);
  await broken.pay(order).catch(() => broken.pay(order));
  expect(requests.map(({ headers }) => headers['idempotency-key'])).toEqual([undefined, undefined]);
});

it('the fixed version keeps its key through two failures, and logs every try', async () => {
  const log = spyOnLog();
  const { requests } = await startService('lost', 'silence', 201);
  const pay = () => fixed.pay(order);
  expect([await pay(), await pay(), await pay()]).toEqual(['unknown', 'unknown', 'paid']);
  expect(requests.map(({ headers }) => headers['idempotency-key'])).toEqual(['k1', 'k1', 'k1']);
  expect(log.mock.calls.flat()).toEqual(
    ['no reply', 'no reply', 201].map((status) => ({ key: 'k1', status, ms: expect.any(Number) })),
  );
});

it.each([
  [200, 'unknown'],
  [201, 'paid'],
  [202, 'unknown'],
  [302, 'unknown'],
  [402, 'declined'],
  [409, 'unknown'],
  [504, 'unknown'],
  ['slow body', 'paid'],
  ['broken body', 'paid'],
] as const)(
  'the fixed version takes the reply %j as %s, and leaves no body unread',
  async (reply, outcome) => {
    spyOnLog();
    const service = await startService(reply);
    expect(await fixed.pay(order)).toBe(outcome);
    expect(service.countUnreadBodies()).toBe(0);
  },
);
