import { defineTimeline, ms } from '#/course/author';
import { aliceHearsDone, bobAsks, isBroken } from './conditions';

const turnsOn = { type: 'persisted', contains: { value: 1, versionNumber: 1, writer: 'A' } } as const;
const bobGets = (contains: number) => ({ type: 'completed', node: 'bob', contains }) as const;

/** Shows whether Bob's read starts after Alice's write has ended, and still finds a lamp that is off. */
export default defineTimeline({
  lanes: { alice: 'Alice', A: 'A', B: 'B', bob: 'Bob' },
  untilUs: 170 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'replicate' }, label: 'update', isDeciding: true },
    { on: { type: 'sent', kind: 'read' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'forward' }, label: 'asks A', isDeciding: true },
    { on: { type: 'sent', kind: 'query' } },
    ...['write', 'answer', 'rejection', 'value', 'store', 'stored'].map(
      (kind) => ({ on: { type: 'sent', kind }, label: '' }) as const,
    ),
  ],
  bars: [
    // A write that has timed out may still take effect, so its bar goes on.
    {
      from: { type: 'invoked', node: 'alice' },
      until: [aliceHearsDone, { type: 'completed', outcome: 'failed' }],
      label: 'write',
      tone: 'stored',
    },
    { from: { type: 'started', node: 'B' }, until: [], label: 'off', tone: 'plain' },
    { from: { ...turnsOn, node: 'B' }, until: [], label: 'on', tone: 'stored' },
    { from: bobAsks, until: [{ type: 'completed' }], label: 'read', tone: 'stored' },
  ],
  marks: [
    { on: aliceHearsDone, label: '“done”', tone: 'ok' },
    { on: turnsOn, label: 'turns on' },
    { on: bobGets(0), label: 'gets 0: stale', tone: 'harm', when: [isBroken] },
    { on: bobGets(0), label: 'gets 0: allowed', tone: 'ok' },
    { on: bobGets(1), label: 'gets 1', tone: 'ok' },
    { on: { type: 'completed', observation: 'error' }, label: 'error', tone: 'failed' },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'failed' },
  ],
});
