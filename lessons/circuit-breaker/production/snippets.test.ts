import { expect, it } from 'vitest';
import { startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

// A breaker counts a call as failed if its promise rejects.

const createRequest = () => new Request('https://payments.example/charges', { method: 'POST' });

it.each([302, 429, 503])('status %i is a failure only in the fixed version', async (status) => {
  await startService(status);
  await expect(broken.pay(createRequest())).resolves.toBeInstanceOf(Response);
  await expect(fixed.pay(createRequest())).rejects.toThrow(`Payments: ${status}`);
});

it.each([201, 402])('the fixed version returns status %i with its whole body', async (status) => {
  await startService(status);
  expect(await fixed.pay(createRequest())).toEqual({ status, body: 'body' });
});

it.each(['slow body', 'broken body', 'silence', 'lost', 503] as const)(
  'the fixed version fails after the reply %j, sends nothing again, and leaves no body unread',
  async (reply) => {
    const service = await startService(reply);
    await expect(fixed.pay(createRequest())).rejects.toThrow();
    expect([service.requests.length, service.countUnreadBodies()]).toEqual([1, 0]);
  },
);
