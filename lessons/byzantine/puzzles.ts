import { definePuzzles, goal, ms, now, run, say } from '#/course/author';
import scenario from './scenario';

const decides = (node: string, pays: boolean) => now.node(node, { durable: { pays } });
const allDecide = (pays: boolean) => ['B', 'C', 'D'].map((node) => decides(node, pays));

export default definePuzzles({
  kind: 'break',
  id: 'only-c-pays',
  title: 'Make C the only server that pays',
  rules:
    'For experts. Server A tells B and D to pay, but lies to C. B, C and D tell each other what A said. Each pays if 2 of its 3 versions say “pay”. A late version counts as “don’t”. Make only C pay, by delaying messages.',
  concept: 'The synchrony assumption',
  hints: [
    'C needs “pay” from both B and D. Where would B and D get their second “pay”?',
    'Let B and D hear from A and report to C, but not to each other. Then wait.',
  ],
  isOptional: true,
  scenario,
  variant: {
    knobs: { 'fourth-server': true },
    workload: [{ id: 'order', at: 0, node: 'A', op: { f: 'order', value: 'pay' } }],
  },
  network: {
    // C's reports say the same as silence, so holding them would change nothing.
    holds: ['order', { kind: 'report', from: 'B' }, { kind: 'report', from: 'D' }],
    untilUs: 100 * ms,
  },
  goals: [
    goal('C pays', 'C doesn’t pay', decides('C', true)),
    goal('B and D decide not to', 'B and D didn’t both refuse', decides('B', false), decides('D', false)),
  ],
  outcomes: [
    {
      when: [decides('C', true), decides('B', false), decides('D', false)],
      decidedBy: [{ type: 'sent', kind: 'report' }],
      text: 'Silence counted as “don’t”: only C pays',
      status: 'violated',
    },
    {
      when: [...allDecide(true)],
      text: 'The lie is outvoted: all pay',
      status: 'ok',
    },
    {
      when: [...allDecide(false)],
      text: 'Too few “pay” votes: all agree not to pay',
      status: 'ok',
    },
    {
      when: [run.counts('paying', 2), run.hasFacts({ hasRefuser: true })],
      text: 'A split, but two servers pay',
      status: 'violated',
    },
    {
      when: [run.counts('paying', 1), decides('C', false)],
      text: 'A split, but C doesn’t pay',
      status: 'violated',
    },
  ],
  explanations: [
    say(
      'B and D took each other’s silence for “don’t”, while C heard “pay” from both. This protocol survives one liar only if honest messages arrive in time. Protocols such as PBFT never count silence as a vote: delays can stop them, but not split them.',
    ),
  ],
  deadEnds: [
    ...(
      [
        ['B', 'D'],
        ['D', 'B'],
      ] as const
    ).flatMap(([node, peer]) => [
      say(
        `${node} missed A’s order, so it has nothing to pass on. C can’t get two versions that say “pay”.`,
        now.node(node, { state: { isOrderMissing: true } }),
      ),
      say(
        `${node} has “pay” from ${peer}. With A’s order too, ${node} pays. Without A’s order, ${node} has nothing to tell C.`,
        now.node(node, { state: { reports: { [peer]: { pays: true } } } }),
      ),
    ]),
    say('C didn’t hear “pay” from both B and D before the deadline, so it doesn’t pay.'),
  ],
});
