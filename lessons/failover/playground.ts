import { definePlayground } from '#/course/author';
import { takeover } from '#/protocols/failover/running/takeover';
import curves from './curves.json' with { type: 'json' };

const lost = {
  type: 'gauge',
  gauge: 'lost',
  label: 'saved orders lost',
  singular: 'saved order lost',
} as const;
const wait = { type: 'wait', label: 'until “saved”' } as const;
const crash = [{ type: 'crash', node: 'A' }] as const;

export default definePlayground({
  system: takeover,
  intro: 'A shop saves its orders on the primary database A, which copies them to the replicas B and C.',
  rows: [
    {
      id: 'async',
      label: 'Asynchronous',
      rule: 'The primary says “saved” at once. A failover needs one replica’s answer.',
      params: {},
    },
    {
      id: 'once',
      label: 'Synchronous',
      rule: '“Saved” waits for one replica. A failover needs one replica’s answer.',
      params: { replicasToWaitFor: 1 },
    },
    {
      id: 'twice',
      label: 'Overlapping quorums',
      rule: '“Saved” waits for one replica. A failover needs both replicas’ answers.',
      params: { replicasToWaitFor: 1, needsAllReplicas: true },
    },
  ],
  sliders: ['lag', 'loss'],
  meters: [lost, wait],
  curves,
  steps: [
    {
      id: 'saved-then-lost',
      guess: {
        facts:
          'The shop takes 2.5 orders per second. The replication lag is 0.5 s, and after a crash, the failover takes about 1 s.',
        question: 'If A crashes, how many saved orders does “Asynchronous” lose?',
        options: ['None', '1 or 2', '3 or 4'],
        answer: 1,
      },
      rows: ['async', 'once'],
      meters: [lost],
      controls: [{ type: 'fault', label: 'Crash A', repairLabel: 'Restart A', changes: crash }],
      text: 'Crash the primary, and watch who has the latest orders.',
      hint: 'Crash A, and leave it down until a replica has taken over.',
      needs: [
        { row: 'async', tag: 'wrong' },
        { row: 'once', tag: 'right', isSameRequest: true },
      ],
      solution: crash,
      conclusion:
        'Only the lag counts: the lost orders were confirmed but not yet copied. The shop sends its unconfirmed orders again. “Synchronous” loses none in this crash, because it confirms only what a replica has.',
    },
    {
      id: 'the-price-of-waiting',
      guess: {
        facts:
          'Nothing crashes now. Every message takes 100 ms, also between the shop and A. Suppose that A sends each copy only after a lag of 1000 ms.',
        question: 'How long does the “Synchronous” shop wait for “saved”?',
        options: ['200 ms', '1200 ms', '1400 ms'],
        answer: 2,
      },
      rows: ['async', 'once'],
      meters: [wait],
      controls: [{ type: 'slider', slider: 'lag' }],
      curve: { slider: 'lag', unit: 'average waits' },
      text: 'Raise the lag to 1000 ms, and see whose customers notice.',
      hint: 'Drag “Replication lag” all the way up, to 1000 ms.',
      range: { slider: 'lag', min: 1000 },
      needs: [{ row: 'once', tag: 'right' }],
      solution: [{ type: 'set', slider: 'lag', value: 1000 }],
      conclusion:
        '“Synchronous” pays for the lag and for a second round trip, because A waits for a replica. “Asynchronous” hides the lag, until a failover turns it into lost orders.',
    },
    {
      id: 'kept-by-asking-both',
      rows: ['once', 'twice'],
      meters: [lost],
      controls: [{ type: 'links' }, { type: 'nodes' }],
      text: 'In both shops, every saved order is on two disks. Make “Synchronous” lose one anyway, and then get the other shop going again.',
      hint: 'Cut the link from A to C, until C has missed a saved order. Then crash B, and then A.',
      needs: [{ row: 'once', tag: 'wrong' }],
      misses: [
        {
          row: 'once',
          tag: 'stalled',
          text: 'The primary waits for a replica, and nothing is lost. For a loss, a replica that lacks a saved order must take over.',
        },
      ],
      solution: [{ type: 'cut', link: 'A-C' }, 5, { type: 'crash', node: 'B' }, 1, ...crash],
      followUp: {
        text: 'It has lost an order. Now repair enough for “Overlapping quorums” to save orders again.',
        hint: '“Overlapping quorums” needs both replicas’ answers. Restart the replica that is down.',
        needs: [{ row: 'twice', tag: 'right' }],
        solution: [{ type: 'restart', node: 'B' }],
      },
      conclusion:
        '“Synchronous” promoted a replica that lacked a saved order. “Overlapping quorums” lost none, because it promotes a replica only after both have answered. While two databases were down, neither shop could sell.',
    },
  ],
});
