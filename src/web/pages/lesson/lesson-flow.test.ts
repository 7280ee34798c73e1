import { describe, expect, it } from 'vitest';
import { initialTransition, transition } from 'xstate';
import { getShortestPaths } from 'xstate/graph';
import { type FlowEvent, lessonFlow } from './lesson-flow';

const events: FlowEvent[] = [
  { type: 'TOUCH' },
  { type: 'LOCK' },
  { type: 'REVEAL' },
  { type: 'STORY_STEP' },
  { type: 'LAST_STORY_STEP' },
  { type: 'SOLVE' },
  { type: 'ANSWER' },
  { type: 'LAST_ANSWER' },
];

function applyEvents(...sequence: FlowEvent[]) {
  let [snapshot] = initialTransition(lessonFlow);
  for (const event of sequence) [snapshot] = transition(lessonFlow, snapshot, event);
  return snapshot;
}

const finalStates = {
  intro: 'touched',
  prediction: 'revealed',
  story: 'finished',
  puzzles: 'solved',
  quiz: 'answered',
} as const;
const getActivityState = (value: unknown, activity: keyof typeof finalStates) =>
  value === 'done'
    ? finalStates[activity]
    : (value as { inProgress: Record<string, string> }).inProgress[activity];
const getUnfinishedActivities = (value: unknown) =>
  (Object.keys(finalStates) as (keyof typeof finalStates)[]).filter(
    (activity) => getActivityState(value, activity) !== finalStates[activity],
  );

describe('lesson flow', () => {
  const paths = getShortestPaths(lessonFlow, { events, limit: 20_000 });

  it('reaches every combination of activity states', () => {
    const combinations = new Set(paths.map((path) => JSON.stringify(path.state.value)));
    // 2 × 3 × 3 × 2 × 3 combinations, one of which is `done`.
    expect(combinations.size).toBe(108);
    expect(combinations).toContain('"done"');
  });

  it('can reach done from every state', () => {
    for (const path of paths) {
      let snapshot = path.state;
      for (const event of events) [snapshot] = transition(lessonFlow, snapshot, event);
      expect(snapshot.value).toBe('done');
    }
  });

  it('is done only when every activity is finished', () => {
    const withoutReveal = events.filter((event) => event.type !== 'REVEAL');
    expect(getUnfinishedActivities(applyEvents(...withoutReveal).value)).toEqual(['prediction']);
    expect(applyEvents(...events).value).toBe('done');
    expect(getUnfinishedActivities(applyEvents(...events).value)).toEqual([]);
  });

  it('does not reveal a prediction that was never locked', () => {
    expect(getActivityState(applyEvents({ type: 'REVEAL' }).value, 'prediction')).toBe('open');
  });

  it('restores the state of an earlier visit', () => {
    const restored = applyEvents({
      type: 'RESTORE',
      states: { prediction: 'locked', story: 'finished', quiz: 'started' },
    });
    expect(getActivityState(restored.value, 'prediction')).toBe('locked');
    expect(getActivityState(restored.value, 'story')).toBe('finished');
    expect(getActivityState(restored.value, 'quiz')).toBe('started');
    expect(getUnfinishedActivities(restored.value)).toEqual(['intro', 'prediction', 'puzzles', 'quiz']);
    const states = {
      intro: 'touched',
      prediction: 'revealed',
      story: 'finished',
      puzzles: 'solved',
      quiz: 'answered',
    } as const;
    expect(applyEvents({ type: 'RESTORE', states }).value).toBe('done');
  });

  it('never moves an activity backwards on restore', () => {
    const answered = applyEvents({ type: 'LAST_ANSWER' }, { type: 'RESTORE', states: { quiz: 'started' } });
    expect(getActivityState(answered.value, 'quiz')).toBe('answered');
  });
});
