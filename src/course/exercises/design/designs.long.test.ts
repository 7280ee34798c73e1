import { describe, expect, it } from 'vitest';
import type { Command, Entry } from '#/engine/sim';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { host } from '../exercises.fixture';
import { planTest } from '../generate-schedules';
import { judgeTrial } from '../judge-trial';
import { FAULT_VERBS } from './declaration';
import { NODE_CODE, readAttempt, readExample, testDesign, writeDesign } from './design.fixture';
import { loadDesign } from './load-design';

it.each([
  ['two-phase-commit', 'The banks agree'],
  ['counter', 'Linearizable'],
  ['unique-ids', 'Ids are unique'],
])('finds the flaw of %s', async (name, property) => {
  const result = await testDesign(readAttempt(`wrong-${name}`));
  expect(result).toMatchObject({ verdict: 'failed', property });
  expect(result).not.toHaveProperty('run.steps', []);
});

it.each(
  sample(
    [
      'lease-lock',
      'primary-backup',
      'delivery',
      'two-phase-commit',
      'counter',
      'unique-ids',
      'webhook',
      'job-queue',
    ],
    3,
  ),
)('passes the fixed %s', async (name) => {
  expect(await testDesign(readAttempt(`right-${name}`))).toMatchObject({ verdict: 'passed' });
});

/** Designs from real work, with timeouts of seconds, minutes and a day. Each has the text that fixes it. */
const FIXES = {
  failover: ['epochs.add(writer)', 'writer >= (epochs.list().at(-1) ?? 0) && $&'],
  'seat-hold': ['tickets.add(buyer)', 'hold?.buyer === buyer && $&'],
  'key-expiry': ['Date.now() < expiries.get(key)', '$& || Date.now() - createdAt >= DAY'],
  'stale-confirmation': ["{ id: 'A1', state: 'held' }", "{ id: 'A1', state: 'held', owner: user }"],
  'sliding-expiry': ['entry.until = now + TTL;', ''],
} as const;

describe.each([1, 1_000])('with all durations multiplied by %i', (factor) => {
  function readScaled(name: string): string {
    const source = readAttempt(`wrong-${name}`);
    expect(source).toContain('const SECOND = 1000;');
    return source.replace('const SECOND = 1000;', `const SECOND = ${1000 * factor};`);
  }

  it.each([
    ['visibility', 'A job starts once'],
    ['early-stop', 'A job starts once'],
    ['sequence-gap', 'Every committed row is read'],
    ['failover', 'No write from an old primary'],
    ['seat-hold', 'The seat is sold once'],
    ['key-expiry', 'An order is charged once'],
    ['stale-confirmation', 'Ticket holder owns the seat'],
    ['grace-period', 'Every image has its blob'],
    ['sliding-expiry', 'Revoked within TTL'],
  ])('finds the flaw of %s', async (name, property) => {
    expect(await testDesign(readScaled(name))).toMatchObject({ verdict: 'failed', property });
  });

  it.each([
    ['lease-lock', /(?<=\+ )1000|(?<=sleep\()300/g, 'No write from an old holder'],
    ['delivery', /250/g, 'Accepted messages arrive'],
    ['primary-backup', /(?<=sleep\()100/g, 'Linearizable'],
  ])('finds the flaw of the example %s', async (id, durations, property) => {
    expect(readExample(id)).toMatch(durations);
    const source = readExample(id).replace(durations, `$& * ${factor}`);
    expect(await testDesign(source)).toMatchObject({ verdict: 'failed', property });
  });

  it.each(sample(Object.entries(FIXES), 1))('passes the fixed %s', async (name, [text, fix]) => {
    expect(await testDesign(readScaled(name).replace(text, fix))).toMatchObject({ verdict: 'passed' });
  });
});

it('passes the blank design, and says that it has no faults', async () => {
  expect(await testDesign(readExample('blank'))).toMatchObject({
    verdict: 'passed',
    note: expect.stringContaining('declares no faults'),
  });
});

it.each(Object.entries(FAULT_VERBS))(
  'injects only %s if that is the declared fault',
  async (fault, verbs) => {
    const code = `${NODE_CODE} node.disk.set('booted', true);`;
    const program = await loadDesign(
      host,
      writeDesign({ faults: `['${fault}']`, reliable: "['a']" }, '', code),
    );
    const commands: Command[] = [];
    for (const part of planTest(program, { randomSchedules: 18 })) {
      const schedules = part.generate();
      for (let next = schedules.next(); !next.done; ) {
        const trace: Entry[] = [];
        const { steps, events } = judgeTrial(program, next.value, { trace });
        commands.push(...steps.map(({ command }) => command));
        next = schedules.next({ trace, events });
      }
    }
    const used = commands.flatMap((command): string[] => {
      if (command.verb !== 'rule') return command.verb === 'disarm' ? [] : [command.verb];
      return Object.keys(command.rules).map(
        (rule) => ({ loss: 'drop', duplicate: 'duplicate' })[rule] ?? 'delay',
      );
    });
    // A copy of a message may arrive much later than the original.
    expect(new Set(used)).toEqual(new Set(fault === 'duplicate' ? [...verbs, 'delay'] : verbs));
    expect(commands).not.toContainEqual(expect.objectContaining({ verb: 'crash', node: 'a' }));
  },
);
