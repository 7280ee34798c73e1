import { definePuzzles, ms, now, run, say } from '#/course/author';
import scenario, { lisbonSequencer } from './scenario';

export default definePuzzles({
  kind: 'break',
  id: 'hold-own-buzz',
  title: 'Make Oslo hold back Ann’s buzz',
  rules:
    'Ann has pressed first, in Oslo. Ben will press soon. Lisbon numbers the buzzes as they reach it, and sends them to Oslo. A screen holds a numbered buzz back while a lower number is missing.',
  concept: 'Total order',
  hints: [
    'Number 1 is never held back. Which number does Ann need?',
    'Ben’s buzz must reach Lisbon first, and Ann’s must reach Oslo first.',
  ],
  scenario,
  variant: { ...lisbonSequencer, params: { resendUs: 0 } },
  network: { holds: ['request', 'post'], untilUs: 20 * ms, opening: ['wait'] },
  goals: [say('Oslo holds back Ann’s buzz', now.node('Oslo', { state: { holdback: [{ text: 'Ann' }] } }))],
  explanations: [
    say(
      'Ann pressed first, but Ben’s buzz reached the sequencer first. If Oslo showed Ann first, there would be two winners, so it waits for number 1. All screens show the same order, but a screen may be late, and the order need not be fair.',
    ),
  ],
  deadEnds: [
    say(
      'Oslo has number 1, so it will show Ann’s number 2 as soon as that arrives.',
      run.has({ type: 'persisted', node: 'Oslo', key: 'screen' }),
    ),
    say('Ann got number 1. There is no lower number that her buzz could wait for.'),
  ],
});
