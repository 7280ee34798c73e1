import { adapt, defineSandbox, ms, not, now, run, say } from '#/course/author';
import { annProtests, areDifferent, endsWith, isPizzaLost } from './conditions';
import scenario, { createWorkload } from './scenario';
import timeline from './timeline';

const usesVectors = now.params({ merge: 'siblings' });
const isAnyLost = run.counts('lostCount', { atLeast: 1 });
const hasConflict = run.counts('plans', { atLeast: 2 });
const haveAllChosen = run.has({ type: 'completed', outcome: 'ok' }, 3);
const isResolvedByCem = run.returns('cem-chooses', ['pizza', 'sushi']);

export default defineSandbox({
  replays: 'overwrite-unseen',
  attack: ['slider 100'],
  rules: 'Try to erase a plan that nobody has seen.',
  healthy: 'Bob sees pizza, and replaces it with sushi. Cem sees sushi, and replaces it with tacos.',
  scenario: adapt(scenario, { knobs: { latency: { label: 'Link delay' } } }),
  variant: {
    knobs: { version: 'siblings', latency: 30, gap: 70 },
    params: { resendUs: 400 * ms },
    workload: createWorkload([0, 'ann', 'pizza'], [70, 'bob', 'sushi'], [260, 'cem', 'tacos']),
  },
  slider: 'latency',
  timeline: { ...timeline, untilUs: 560 * ms },
  switches: [{ id: 'vectors', label: 'Version vectors', off: { knobs: { version: 'last writer wins' } } }],
  outcomes: [
    { when: [isPizzaLost], text: 'Pizza is lost', status: 'violated', reaction: annProtests },
    { when: [isAnyLost], text: 'A choice is lost', status: 'violated' },
    { when: [areDifferent], text: 'The phones disagree', status: 'degraded' },
    {
      when: [hasConflict],
      text: '{plans} plans, and no decision',
      status: 'degraded',
      reaction: { person: 'Bob', mood: 'waiting', says: 'Which one?' },
    },
    { when: [not(haveAllChosen)], text: 'A choice isn’t confirmed', status: 'degraded' },
    { when: [isResolvedByCem], text: 'Cem resolved a conflict', status: 'ok' },
    { when: [run.counts('plans', 1)], text: 'No plan was erased unseen', status: 'ok' },
  ],
  reasons: [
    say('Nobody chose to replace it. One number always picks a winner, so it hid the conflict.', isPizzaLost),
    say(
      'A plan is gone that nobody chose to replace. One number always picks a winner, so it hid the conflict.',
      isAnyLost,
    ),
    say(
      'An update hasn’t reached every phone. A phone can only compare the versions that it gets.',
      areDifferent,
    ),
    say(
      'These plans are concurrent: no version dominates another, so all stay. Somebody still has to choose.',
      hasConflict,
    ),
    say(
      'A choice or its confirmation didn’t get through between a person and their phone.',
      not(haveAllChosen),
    ),
    say(
      'Neither A1 nor B1 dominates, so Cem’s phone kept pizza and sushi. He saw both, and replaced them.',
      isResolvedByCem,
    ),
    say('Each plan that is gone was replaced by a person who had seen it.', usesVectors),
    say('Each plan had arrived before the next choice. This time, one number was enough.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Leave just sushi and tacos on every phone.',
      when: [endsWith('sushi', 'tacos')],
      hint: 'Which plan must Cem not have seen when he chooses? It has to arrive later.',
      solution: ['delay B C 200ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Leave just pizza and tacos on every phone.',
      when: [endsWith('pizza', 'tacos')],
      hint: 'Cut Ann’s phone off, and end the cut after both Bob and Cem have chosen.',
      solution: ['cut A B from 0ms to 350ms', 'cut A C from 0ms to 350ms'],
    },
  ],
});
