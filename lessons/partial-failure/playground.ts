import { definePlayground } from '#/course/author';
import { LONG_LIMIT, monitoredShop, SHORT_LIMIT } from '#/protocols/failure-detector/running/monitored-shop';

const falseAlarms = {
  type: 'gauge',
  gauge: 'falseAlarms',
  label: 'false alarms',
  singular: 'false alarm',
} as const;
const stuck = {
  type: 'count',
  status: 'unknown',
  clients: 'Orders',
  label: 'orders stuck',
  singular: 'order stuck',
} as const;
const unreported = { type: 'gauge', gauge: 'unreported', label: 'of unreported downtime' } as const;
const crash = [{ type: 'crash', node: 'B' }] as const;

export default definePlayground({
  system: monitoredShop,
  intro:
    'A monitor keeps asking servers A and B whether they are alive, and gives them pizza orders in turn.',
  rows: [
    {
      id: 'short',
      label: 'Short limit',
      rule: 'After 2 misses in a row, a server is called dead, and gets no orders.',
      params: { limit: SHORT_LIMIT, readinessLimit: SHORT_LIMIT },
    },
    {
      id: 'long',
      label: 'Long limit',
      rule: 'After 10 misses in a row, a server is called dead, and gets no orders.',
      params: { limit: LONG_LIMIT, readinessLimit: LONG_LIMIT },
    },
    {
      id: 'both',
      label: 'Two limits',
      rule: '2 misses in a row stop a server’s orders. After 10, it is called dead.',
      params: { limit: LONG_LIMIT, readinessLimit: SHORT_LIMIT },
    },
  ],
  sliders: ['pause', 'delay'],
  meters: [falseAlarms, stuck, unreported],
  steps: [
    {
      id: 'who-pays-for-a-pause',
      guess: {
        facts:
          'The monitor asks twice per second, and B gets one order per second. Suppose that B keeps pausing for 3 s, and does nothing meanwhile.',
        question: 'What does each pause cause with “Long limit”?',
        options: ['A false alarm', 'Stuck orders', 'Both'],
        answer: 1,
      },
      rows: ['short', 'long'],
      meters: [falseAlarms, stuck],
      controls: [{ type: 'slider', slider: 'pause' }],
      text: 'Give B pauses of 3 s, and watch a pause to its end.',
      hint: 'Set “B’s pauses” to 3 s, which is between the two limits.',
      range: { slider: 'pause', min: 3000, max: 4500 },
      needs: [
        { row: 'long', tag: 'taken-late' },
        { row: 'short', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'pause', value: 3000 }],
      conclusion:
        '“Short limit” raises a false alarm in every pause. “Long limit” raises none in a pause of this length, but more orders get stuck, because it keeps sending them to B.',
    },
    {
      id: 'stop-soon-report-late',
      guess: {
        facts:
          'Now B really crashes. The monitor still asks twice per second, and B’s turn for an order comes once per second.',
        question: 'How many orders get stuck before “Two limits” calls B dead?',
        options: ['At most 2', 'About 5', 'About 10'],
        answer: 0,
      },
      meters: [stuck, unreported],
      controls: [{ type: 'fault', label: 'Crash B', repairLabel: 'Restart B', changes: crash }],
      text: 'Crash B, and wait until every monitor has called it dead.',
      hint: 'Crash B, and leave it down for 10 misses.',
      needs: [
        { row: 'both', tag: 'right' },
        { row: 'long', tag: 'unknown', isSameRequest: true },
        { row: 'both', tag: 'crash-reported' },
      ],
      solution: crash,
      conclusion:
        '“Two limits” leaves as few orders stuck as “Short limit”, because it stops them just as soon. The price of tolerating pauses remains: like “Long limit”, it reports a crash only after 10 misses.',
    },
    {
      id: 'dead-server-works',
      rows: ['short', 'both'],
      meters: [falseAlarms],
      controls: [
        { type: 'slider', slider: 'delay' },
        { type: 'slider', slider: 'pause' },
        { type: 'links' },
        { type: 'nodes' },
      ],
      text: '“Two limits” stops a silent server’s orders. Make a server take an order anyway, while “Two limits” calls it dead.',
      hint: 'An order can wait inside a paused server. Set “B’s pauses” to 6 s, with no other fault.',
      needs: [{ row: 'both', tag: 'taken-while-dead' }],
      misses: [
        {
          row: 'both',
          tag: 'error',
          text: 'While no server answers in time, the monitor rejects all orders. An order must reach its server first.',
        },
        {
          row: 'both',
          tag: 'crash-reported',
          text: 'That server really is dead, and keeps no order. Which fault only makes an order wait?',
        },
        {
          row: 'both',
          tag: 'wrong',
          text: 'That is a false alarm. Is an order still waiting inside that server?',
        },
        {
          row: 'short',
          tag: 'taken-while-dead',
          text: 'That fooled only “Short limit”. “Two limits” waits for 10 misses.',
        },
      ],
      // The pause that is under way counts, because it follows the slider.
      solution: [1, { type: 'set', slider: 'pause', value: 6000 }],
      conclusion:
        'B woke up and went on working: “dead” is only the monitor’s note. “Two limits” tolerates pauses that fool “Short limit”, and no limit covers every pause. So fence a server before you replace it.',
    },
  ],
});
