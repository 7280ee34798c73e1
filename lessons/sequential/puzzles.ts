import { anyOf, definePuzzles, goal, ms, not, now, run, say, set } from '#/course/author';
import scenario, { lisbonSequencer } from './scenario';

const showsFirst = (city: string, player: string) =>
  anyOf(
    now.node(city, { durable: { screen: [{ text: player }] } }),
    now.node(city, { durable: { screen: [{ text: player }, {}] } }),
  );
const hasMoved = now.params({ order: 'first is sequencer' });

export default definePuzzles({
  kind: 'break',
  id: 'move-the-sequencer',
  replaces: ['hold-own-buzz'],
  isOptional: true,
  title: 'Make both players see a defeat',
  rules:
    'In a quiz, Lisbon’s <Term>sequencer</Term> numbers all buzzes, and number 1 wins. Ann has buzzed in Oslo, and Ben soon will in Lisbon. Make each see the other win. You may delay messages, and move the sequencer to Oslo, which continues after the last number on its screen.',
  concept: 'Unsafe sequencer handover',
  hints: [
    'There is only one sequencer at a time. But does the new one know all that the old one has done?',
    'Lisbon must give number 1 to Ann, and Oslo must give number 1 to Ben.',
  ],
  scenario,
  variant: { ...lisbonSequencer, params: { resendUs: 0 } },
  network: {
    holds: ['request', 'post'],
    untilUs: 20 * ms,
    opening: ['wait'],
    actions: [{ id: 'move', label: 'Move the sequencer', commands: [set('order', 'first is sequencer')] }],
  },
  goals: [
    goal('Oslo shows “Ben wins”', 'Oslo doesn’t show “Ben wins”', showsFirst('Oslo', 'Ben')),
    goal('Lisbon shows “Ann wins”', 'Lisbon doesn’t show “Ann wins”', showsFirst('Lisbon', 'Ann')),
  ],
  explanations: [
    say(
      'Oslo took over before it had heard of “1. Ann”, so it gave out number 1 again. One sequencer at a time isn’t enough: the new one must first learn every number that a screen may have shown. Raft’s commit and election rules ensure that.',
    ),
  ],
  deadEnds: [
    say('Oslo shows Ann as number 1, so Ben can only get number 2.', showsFirst('Oslo', 'Ann')),
    say('Lisbon was still the sequencer when Ben pressed, so it numbered his buzz itself.', not(hasMoved)),
    say('Lisbon hasn’t numbered anything, so both screens will follow Oslo’s order.'),
  ],
  outcomes: [
    {
      when: [showsFirst('Oslo', 'Ben'), showsFirst('Lisbon', 'Ann')],
      decidedBy: [{ type: 'delivered', kind: 'request' }],
      text: 'Number 1 given out twice: 2 winners',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'annoyed', says: 'But I buzzed first!' },
    },
    {
      when: [run.counts('winners', 2)],
      text: '2 winners, but neither sees a defeat',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'pleased', says: 'My screen says that I won!' },
    },
    {
      when: [run.counts('winners', 1)],
      decidedBy: [{ type: 'delivered', kind: 'request' }],
      text: 'Only one number 1: {winner} wins',
      status: 'ok',
    },
    { when: [run.counts('winners', 0)], text: 'No buzz got a number', status: 'degraded' },
  ],
});
