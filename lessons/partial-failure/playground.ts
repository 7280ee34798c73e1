import { definePlayground } from '#/course/author';
import { LONG_LIMIT, monitoredShop, SHORT_LIMIT } from '#/protocols/failure-detector/running/monitored-shop';

export default definePlayground({
  system: monitoredShop,
  rows: [
    {
      id: 'short',
      label: 'Hasty',
      rule: 'After 2 misses in a row, a server is called dead, and gets no orders.',
      params: { limit: SHORT_LIMIT, readinessLimit: SHORT_LIMIT },
    },
    {
      id: 'long',
      label: 'Patient',
      rule: 'After 10 misses in a row, a server is called dead, and gets no orders.',
      params: { limit: LONG_LIMIT, readinessLimit: LONG_LIMIT },
    },
    {
      id: 'both',
      label: 'Two limits',
      rule: 'After 2 misses in a row, a server gets no orders. After 10, it is “dead”.',
      params: { limit: LONG_LIMIT, readinessLimit: SHORT_LIMIT },
    },
  ],
  sliders: ['pause', 'delay'],
  meters: [
    { type: 'gauge', label: 'false alarms', gauge: 'falseAlarms' },
    { type: 'gauge', label: 'stuck or rejected', gauge: 'heldUp' },
    { type: 'gauge', label: 'crash unreported', gauge: 'unreported' },
  ],
  steps: [
    {
      id: 'dead-server-works',
      text: 'Make a server take an order while “Hasty” calls it dead.',
      hint: 'Set “B’s pauses” to 3 s. An order that arrives during a pause waits there.',
      conclusion: '“Dead” is only the monitor’s note. It doesn’t stop the server from working.',
      needs: [{ row: 'short', tag: 'taken-while-dead' }],
      solution: [{ type: 'set', slider: 'pause', value: 3000 }],
    },
    {
      id: 'trusted-too-soon',
      text: 'Make “Two limits” trust a server again too soon, so an order gets stuck.',
      hint: 'Cut B’s link until its orders stop. Heal it, and cut it again as soon as B is “alive”.',
      conclusion: 'One answer erases all misses, but it doesn’t prove that the trouble is over.',
      needs: [{ row: 'both', tag: 'flap' }],
      solution: [
        { type: 'cut', link: 'monitor-B' },
        4,
        { type: 'heal', link: 'monitor-B' },
        3,
        { type: 'cut', link: 'monitor-B' },
      ],
    },
    {
      id: 'no-server-left',
      text: 'With delay alone, make “Two limits” reject an order that “Patient” delivers.',
      hint: 'Set “Delay” to 280 ms. Both servers’ answers then miss the timeout, but orders still arrive.',
      conclusion: 'No server is called dead yet, but stopping orders early can skip even the last one.',
      needs: [
        { row: 'both', tag: 'rejected-without-verdict' },
        { row: 'long', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 280 }],
    },
  ],
});
