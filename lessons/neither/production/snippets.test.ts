import { expect, it } from 'vitest';
import { startService } from '#/course/author/faults.fixture';
import * as broken from './broken';
import * as fixed from './fixed';

const createRequest = () => new Request('https://payments.example/charges', { method: 'POST' });

it.each([
  ['broken', 'silence', 'charged', 2, broken],
  ['broken', 'lost', 'charged', 2, broken],
  ['broken', 504, 'charged', 2, broken],
  ['fixed', 'silence', 'unknown', 1, fixed],
  ['fixed', 'lost', 'unknown', 1, fixed],
  ['fixed', 504, 'unknown', 1, fixed],
] as const)(
  'if a customer tries again after "failed", the %s version ends the reply %j as %s, with %i charges',
  async (_, reply, expected, charges, { charge }) => {
    const service = await startService(reply, 201);
    let outcome = await charge(createRequest());
    if (outcome === 'failed') outcome = await charge(createRequest());
    expect([outcome, service.requests.length]).toEqual([expected, charges]);
  },
);

it.each([
  [200, 'unknown'],
  [201, 'charged'],
  [202, 'unknown'],
  [302, 'unknown'],
  [402, 'failed'],
  ['slow body', 'charged'],
  ['broken body', 'charged'],
] as const)(
  'the fixed version reports the reply %j as %s, and leaves no body unread',
  async (reply, outcome) => {
    const service = await startService(reply);
    expect(await fixed.charge(createRequest())).toBe(outcome);
    expect(service.countUnreadBodies()).toBe(0);
  },
);
