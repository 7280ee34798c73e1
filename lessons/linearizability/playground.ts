import { definePlayground } from '#/course/author';
import { DIMMER_DESIGNS, dimmer } from '#/protocols/register/running/dimmer';

export default definePlayground({
  system: dimmer,
  rows: [
    {
      id: 'own',
      label: 'Own copy',
      rule: 'Server A says “done” without waiting for B. Each server answers reads from its own copy.',
      params: DIMMER_DESIGNS.ownCopy,
    },
    {
      id: 'wait',
      label: 'Wait for B',
      rule: 'Server A says “done” only when B has the write too. Each server answers reads from its own copy.',
      params: DIMMER_DESIGNS.waitForB,
    },
    {
      id: 'forward',
      label: 'B asks A',
      rule: 'Server A says “done” without waiting for B. Server B forwards every read to A.',
      params: DIMMER_DESIGNS.forward,
    },
  ],
  sliders: ['delay', 'read'],
  meters: [
    { type: 'wrong', label: 'impossible' },
    { type: 'gauge', label: 'Alice waits', gauge: 'write' },
    { type: 'gauge', label: 'Bob waits', gauge: 'read' },
  ],
  goals: [
    {
      id: 'back-despite-done',
      text: 'In “Wait for B”, make Bob miss a value that Carol has already read. Alice’s write must still succeed.',
      hint: 'Slow the update down until Bob’s read reaches B first, but stay under the timeout. Try a delay of 120 ms.',
      conclusion: 'Waiting for B delays only “done”. Carol can still read a write before B has it.',
      needs: [{ row: 'wait', node: 'bob', tag: 'back despite done' }],
      solution: [{ type: 'set', slider: 'delay', value: 120 }],
    },
    {
      id: 'old-on-arrival',
      text: '“B asks A” is linearizable. Still, make Bob’s answer arrive with an old value, after Alice has heard “done” for a newer one.',
      hint: 'Alice must write while A’s answer travels to Bob. Try a delay of 120 ms, and let Bob read at 210 ms.',
      conclusion: 'A linearizable answer is true at some moment of the read. It can be old on arrival.',
      needs: [{ row: 'forward', node: 'bob', tag: 'overtaken' }],
      solution: [
        { type: 'set', slider: 'delay', value: 120 },
        { type: 'set', slider: 'read', value: 210 },
      ],
    },
    {
      id: 'needless-error',
      text: 'Make “B asks A” send Bob an error, although B’s copy is up to date.',
      hint: 'Crash A. Nothing is written then, but B can’t tell that from a cut link.',
      conclusion: 'Server B can’t know that its copy is current. The price of never guessing: an error.',
      needs: [{ row: 'forward', node: 'bob', tag: 'needless error' }],
      solution: [{ type: 'crash', node: 'A' }],
    },
  ],
});
