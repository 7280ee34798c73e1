import { ms, now, numbers, run } from '#/course/author';
import { control, type PictureRun, picture, still, type Wording } from '#/course/author/pictures';
import type { Entry } from '#/engine/sim';
import { formatList, formatNumber } from '#/engine/text';
import { mergeLines } from '#/protocols/logical-clocks/merged-log';
import { ZERO_TIME } from '#/protocols/logical-clocks/timestamps';
import type { LogLine } from '#/protocols/logical-clocks/types';
import { formatStamp } from '#/protocols/time/timestamp';
import { logs } from './conditions';
import * as variants from './scenario';

const lanes = ['shop', 'payment', 'kitchen'];

const getLine = (entry: Entry) => ('value' in entry ? entry.value : null) as unknown as LogLine;
const getStamp = (entry: Entry) => formatStamp(getLine(entry).time ?? ZERO_TIME);

const getLines = (facts: PictureRun) => mergeLines(facts.finished.view);
const findMerged = (entry: Entry, facts: PictureRun) =>
  getLines(facts).find(({ node }) => node === entry.node);

const formatOffset = (offsetMs: number) =>
  offsetMs === 0 ? 'right' : `${Math.abs(offsetMs)} ms ${offsetMs < 0 ? 'slow' : 'fast'}`;

const BACKUPS = Array.from({ length: 16 }, (_, i) => 900 + 20 * i);

function describeBackup(facts: PictureRun, backupMs: number): Wording {
  const saved = getLines(facts)
    .filter(({ isInBackup }) => isInBackup)
    .toSorted((a, b) => a.step - b.step);
  const orphan = saved.find(({ misplacedCause }) => misplacedCause);
  const asOf = `As of ${formatNumber(backupMs)} ms`;
  if (orphan)
    return [
      `${asOf}, the pizza is ${orphan.text}, but not ${orphan.misplacedCause?.text}.`,
      'An arrow enters the backup from outside.',
    ];
  return [
    `${asOf}, the backup is consistent.`,
    saved.length > 0
      ? `The pizza is ${formatList(saved.map(({ text }) => text))}.`
      : 'It has neither the order nor the payment.',
  ];
}

const inBackup = (node: string) => ({
  at: logs(node),
  stamp: getStamp,
  tone: (entry: Entry, facts: PictureRun) => {
    const line = findMerged(entry, facts);
    return line?.isInBackup && line.misplacedCause ? ('harm' as const) : ('stored' as const);
  },
});

const backup = {
  lanes,
  events: { ordered: inBackup('shop'), paid: inBackup('payment'), baked: inBackup('kitchen') },
  messages: { job: '' },
  drag: { control: 'asOf' },
  cut: {
    label: 'In the backup',
    atUs: ({ asOf }: { readonly asOf: number }) => asOf * ms,
    contains: (entry: Entry, facts: PictureRun) => findMerged(entry, facts)?.isInBackup === true,
  },
} as const;

export const wallClockCut = picture.causality({
  ...backup,
  controls: { asOf: control.slider('Backup as of', BACKUPS, { start: 1000, unit: 'ms' }) },
  variant: ({ asOf }) => variants.withBackupAt(asOf),
  verdict: ({ run: facts }, { asOf }) => describeBackup(facts, asOf),
  caption:
    'Here, the dots are placed by real time, not by their timestamps. Drag the dashed line: it bends around the steps that are in the backup.',
  checks: [
    {
      where: ({ asOf }) => asOf >= 940 && asOf <= 1080,
      expect: numbers({ broken: 1, 'saved of shop': 0, 'saved of payment': 1 }),
    },
    { where: ({ asOf }) => asOf < 940 || asOf > 1080, expect: [run.hasStatus('ok')] },
  ],
});

export const hybridCut = picture.causality({
  ...backup,
  controls: {
    asOf: control.slider('Backup as of', BACKUPS, { start: 1200, unit: 'ms' }),
    offset: control.slider('Payment’s clock', [-200, 0, 200], { start: 200, format: formatOffset }),
  },
  variant: ({ asOf, offset }) => variants.withBackupAt(asOf, variants.withClock(offset)),
  verdict: ({ run: facts }, { asOf }) => describeBackup(facts, asOf),
  caption:
    'The dots are placed by real time. Drag the line, which bends around the steps that are left out. No arrow ever enters the backup from outside.',
  checks: [{ expect: [run.hasStatus('ok'), ...numbers({ broken: 0 })] }],
});

const withReading = (node: string) => ({
  at: logs(node),
  label: (entry: Entry) => `clock: ${formatNumber(getLine(entry).clock / ms)}`,
  stamp: getStamp,
  tone: () => 'stored' as const,
});

export const largestTime = picture.causality({
  lanes,
  events: { ordered: withReading('shop'), paid: withReading('payment'), baked: withReading('kitchen') },
  messages: backup.messages,
  variant: ({ offset }) => variants.withClock(offset),
  controls: {
    offset: control.slider('Payment’s clock', [-200, -100, -50, -20, 0], {
      start: -200,
      format: formatOffset,
    }),
  },
  verdict: ({ run: facts, get }) => [
    `The payment gets ${get('paid').stamp}.`,
    facts.number('count of payment') > 0
      ? 'Payment’s clock reads less than the order’s timestamp, so Payment keeps that time and counts.'
      : 'Payment’s clock has passed the order’s timestamp, so Payment uses its clock.',
  ],
  caption: 'Under each wall clock is the hybrid timestamp, in ms. A counter of 0 isn’t shown.',
  checks: [
    {
      at: { offset: [-200, -100, -50] },
      expect: numbers({ 'time of payment': 1100, 'count of payment': 1 }),
    },
    { at: { offset: [-20, 0] }, expect: numbers({ 'count of payment': 0 }) },
    { expect: numbers({ 'time of kitchen': 1180, 'count of kitchen': 0 }) },
  ],
});

export const counterResets = still({
  checks: [
    {
      quote: 'Payment’s counter goes 1, 2, 0,',
      expect: [now.node('payment', { durable: { log: [1, 2, 0].map((c) => ({ time: { c } })) } })],
    },
    {
      quote: 'and each timestamp is later than the one above it.',
      expect: [
        now.node('payment', {
          durable: { log: [1_120_000, 1_120_000, 1_200_001].map((l) => ({ time: { l } })) },
        }),
        run.satisfies('an effect has the later timestamp'),
      ],
    },
  ],
});
