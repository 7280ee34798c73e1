import { claim, run } from '#/author';
import * as world from './worlds';

const replies = 'no reply comes first';

export default [
  claim.run('deleted', world.atOnce, {
    text: 'Every message arrives and every link keeps its order, and still Cem sees the answer before the question.',
    checks: [world.answerFirst, run.counts('acted', 1), run.breaks(replies), run.has({ type: 'dropped' }, 0)],
  }),
  claim.run('held', world.held, {
    text: 'If replies wait, Bob’s “Yes.” comes up on Cem’s screen right after Ann’s question.',
    checks: [
      { earlier: world.arrived(world.ANSWER), later: world.arrived(world.QUESTION) },
      world.questionFirst,
      run.counts('acted', 0),
    ],
  }),
  claim.always('never-alone', {
    text: 'If replies wait, no possible order of events shows a reply before its question.',
    property: replies,
    holds: true,
    params: { order: 'causes first' },
  }),
  claim.always('alone', {
    text: 'If everything is shown at once, some orders of events show a reply before its question.',
    property: replies,
    holds: false,
    params: { order: 'as it arrives' },
  }),
  claim.always('unrelated', {
    text: 'Even if replies wait, two screens can show unrelated messages in different orders.',
    property: 'all screens show one order',
    holds: false,
    params: { order: 'causes first' },
    bounds: {
      workload: [
        { at: 0, node: 'Ann', op: { f: 'post', value: 'Pizza today?' } },
        { at: 0, node: 'Bob', op: { f: 'post', value: 'Happy birthday, Cem.' } },
      ],
    },
  }),
];
