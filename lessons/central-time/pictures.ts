import { ms, numbers, run } from '#/course/author';
import { control, type PictureRun, picture, type Token, type Wording } from '#/course/author/pictures';
import type { Entry, Pattern } from '#/engine/sim';
import { formatRoundedClock } from '#/protocols/time/timestamp';
import type { Cell, Cells } from '#/protocols/time/types';
import * as variants from './scenario';

const A = { node: 'A', label: 'Server A' };
const B = { node: 'B', label: 'Server B' };

const receivesWrite = (to: string) => ({ type: 'delivered', kind: 'write', to }) as const;
const saysDone = (from: string) => ({ type: 'sent', kind: 'done', from }) as const;
const shopHearsDone = { type: 'completed', op: 'shop-orders' } as const;

const isLost = (facts: PictureRun) => facts.number('discarded') > 0;

/** Reads a write's timestamp from the update that its server sends. */
function getStamp({ node }: Entry, facts: PictureRun): string {
  const update = facts.find({ type: 'sent', kind: 'gossip', from: String(node) });
  const { cells } = (update && 'body' in update ? update.body : null) as unknown as { cells: Cells };
  return formatRoundedClock((cells[''] as Cell).timestamp);
}

const getWrites = (getMoment: (node: string) => Pattern) => ({
  ordered: { at: getMoment('A'), stamp: getStamp },
  cancelled: {
    at: getMoment('B'),
    stamp: getStamp,
    tone: (_: Entry, facts: PictureRun) => (isLost(facts) ? ('harm' as const) : ('stored' as const)),
  },
});

const outcomes = {
  label: 'Keeps',
  get(node: string, facts: PictureRun): Token | null {
    if (node !== 'A' && node !== 'B') return null;
    return isLost(facts) ? { text: 'ordered', tone: 'harm' } : { text: 'cancelled', tone: 'ok' };
  },
};

const throughTheBank = {
  lanes: [{ node: 'A', label: 'A (fast)' }, 'shop', 'bank', { node: 'B', label: 'B (slow)' }],
  events: getWrites(receivesWrite),
  messages: { write: '', done: ({ from }: { readonly from: string }) => (from === 'A' ? 'done' : null) },
  sideChannels: [{ text: 'via the bank', from: shopHearsDone, until: { type: 'invoked', node: 'bank' } }],
  waits: [{ text: 'A waits', from: receivesWrite('A'), until: saysDone('A') }],
  outcomes,
} as const;

const bothOrdered = [run.hasFacts({ storedValues: ['ordered', 'ordered'] })];
const bothCancelled = [run.hasFacts({ storedValues: ['cancelled', 'cancelled'] })];

export const hiddenCause = picture.causality({
  ...throughTheBank,
  controls: {
    timestamps: control.choice('Timestamps', { 'wall clock': 'Wall clock', hybrid: 'Hybrid' }, 'hybrid'),
  },
  variant: ({ timestamps }) => ({ knobs: { timestamps, error: 20 } }),
  verdict: ({ get }, { timestamps }) => [
    `“Cancelled” loses: ${get('cancelled').stamp} is before ${get('ordered').stamp}.`,
    timestamps === 'hybrid'
      ? 'No timestamp came through the bank, so B has only its slow clock.'
      : 'B’s clock is slow.',
  ],
  caption: 'Each write is shown with its timestamp. Switch between the two kinds: it makes no difference.',
  checks: [{ expect: [...bothOrdered, run.inOrder(shopHearsDone, receivesWrite('B'))] }],
});

function describeWait(facts: PictureRun, waitMs: number, skewMs: number): Wording {
  if (isLost(facts))
    return [
      '“Cancelled” is lost.',
      `The clocks are ${skewMs} ms apart, and A ${waitMs === 0 ? 'doesn’t wait' : `waits only ${waitMs} ms`}.`,
    ];
  return waitMs >= skewMs
    ? ['“Cancelled” always wins.', 'When A says “done”, B’s clock has reached A’s timestamp.']
    : ['“Cancelled” wins, but by luck.', 'The wait is too short, but the messages took long enough.'];
}

export const commitWait = picture.causality({
  ...throughTheBank,
  controls: { wait: control.slider('Commit wait', [0, 10, 20, 30, 35, 40], { start: 40, unit: 'ms' }) },
  variant: ({ wait }) => ({ knobs: { wait, error: 20 } }),
  isToScale: true,
  verdict: ({ run: facts }, { wait }) => describeWait(facts, wait, 40),
  caption: 'Drag the wait. The longer A delays “done”, the later the timestamp of “cancelled”.',
  checks: [
    { at: { wait: [0, 10, 20, 30] }, expect: bothOrdered },
    { at: { wait: [35, 40] }, expect: bothCancelled },
  ],
});

export const worseClocks = picture.causality({
  ...throughTheBank,
  controls: { error: control.slider('Clock error', [10, 20, 22, 25, 30], { start: 30, unit: 'ms' }) },
  variant: ({ error }) => ({ knobs: { wait: 40, error } }),
  isToScale: true,
  verdict: ({ run: facts }, { error }) => describeWait(facts, 40, 2 * error),
  caption: 'Drag the error of each clock. Server A still waits 40 ms, and both servers still say “done”.',
  checks: [
    { at: { error: [10, 20, 22] }, expect: bothCancelled },
    { at: { error: [25, 30] }, expect: bothOrdered },
    { expect: [run.has({ type: 'completed', node: 'bank', outcome: 'ok' }, 1)] },
  ],
});

export const oneClock = picture.causality({
  controls: { error: control.slider('Clock error', [0, 7, 15, 30], { start: 30, unit: 'ms' }) },
  variant: ({ error }) => ({ knobs: { timestamps: 'oracle', distance: 30, error } }),
  lanes: [A, { node: 'time', label: 'T' }, B],
  events: getWrites((to) => ({ type: 'delivered', kind: 'time', to })),
  messages: { 'time request': 'asks', time: '' },
  outcomes,
  verdict: (_, { error }) => [
    `“Cancelled” wins, with clocks ${2 * error} ms apart.`,
    'B asks later than A did, and both timestamps come from T’s clock.',
  ],
  caption:
    'Drag the error of A’s and B’s clocks. The timestamps don’t change, because neither clock is read.',
  checks: [{ expect: bothCancelled }],
});

const getTime = (facts: PictureRun, pattern: Pattern) => Number(facts.find(pattern)?.at);

function describeQuicker(distance: number): string {
  if (distance === 7) return 'Both take equally long.';
  if (distance < 7) return 'Asking is quicker.';
  return 'Waiting is quicker.';
}

export const price = picture.callTree({
  controls: { distance: control.slider('Delay to T', [1, 3, 7, 12, 20], { start: 20, unit: 'ms' }) },
  runs: ({ distance }) => ({
    'Commit wait': variants.commitWait,
    'Ask T': { knobs: { ...variants.timestampServer.knobs, distance } },
  }),
  timeline: {
    parts: {
      travel: { label: 'between the shop and A', tone: 'plain', look: 'tint' },
      waiting: { label: 'commit wait', tone: 'waiting' },
      asking: { label: 'round trip to T', tone: 'stored' },
    },
    rows(facts) {
      const startUs = getTime(facts, { type: 'invoked', op: 'shop-orders' });
      const getElapsed = (pattern: Pattern) => getTime(facts, pattern) - startUs;
      const delay = facts.count({ type: 'sent', kind: 'time request' }) > 0 ? 'asking' : 'waiting';
      const parts = [
        ['travel', getElapsed(receivesWrite('A'))],
        [delay, getElapsed(saysDone('A'))],
        ['travel', getElapsed(shopHearsDone)],
      ] as const;
      return [
        {
          label: facts.label,
          detail: `${getElapsed(shopHearsDone) / ms} ms per save`,
          spans: [{ fromUs: 0, parts }],
        },
      ];
    },
  },
  verdict: (_, { distance }) => [
    describeQuicker(distance),
    `The round trip takes ${2 * distance} ms, and the wait 14 ms.`,
  ],
  caption: 'Move the timestamp server closer. These clocks are better: their uncertainty is 7 ms.',
  checks: [
    { of: 'Commit wait', expect: numbers({ writeMs: 20 }) },
    ...[1, 3, 7, 12, 20].map((distance) => ({
      at: { distance },
      of: 'Ask T',
      expect: numbers({ writeMs: 6 + 2 * distance }),
    })),
  ],
});
