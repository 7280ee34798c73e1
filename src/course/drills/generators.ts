/** Each drill's generator and words. */

import { createRng, type Rng } from '#/engine/search/fuzz/rng';
import type { SkillCase, SkillState } from '../grading/skill-grader';
import { type CaseId, LEVELS, type Level } from './case-code';
import { generateConcurrentCase, generateStampCase } from './clock-cases';
import { drawUntil } from './draw-until';
import type { DrillId } from './drills';
import { generateModelCase, generateOrderCase } from './history-cases';

interface Generator {
  readonly generate: (rng: Rng, id: CaseId) => SkillCase;
  /** Stands above every case. */
  readonly situation: string;
  /** What to do on paper. */
  readonly task: string;
  /** Opens the worked case, and is the hint. */
  readonly method: string;
  /** The worked case is this seed at level 1 of version 1. */
  readonly exampleSeed: number;
}

const STAMP_TASK = 'Give each event with a question mark its timestamp.';
const CONCURRENT_TASK = 'Circle every event that is concurrent with the ringed one, or write “none”.';
const ORDER_TASK = 'Number the bars in such an order, or cross out a read without which there would be one.';

export const generators: Readonly<Record<DrillId, Generator>> = {
  'linearizable-order': {
    generate: (rng, id) => generateOrderCase('linearizable', rng, id),
    situation: 'The value starts at 0. Is there an order that explains every read, and keeps to real time?',
    task: ORDER_TASK,
    method:
      'An operation takes effect at one moment, anywhere in its bar. Place all reads of a value before the write that replaces it.',
    exampleSeed: 4,
  },
  'sequential-order': {
    generate: (rng, id) => generateOrderCase('sequential', rng, id),
    situation:
      'The value starts at 0. Is there an order that explains every read, and keeps each client’s own order?',
    task: ORDER_TASK,
    method:
      'Take each client’s bars from left to right, but mix the clients as you like. Place all reads of a value before the write that replaces it.',
    exampleSeed: 4,
  },
  'strongest-model': {
    generate: generateModelCase,
    situation: 'Each bar lasts from a request to its answer. Every value starts at 0.',
    task: 'Name the strongest model that the history meets: linearizable, sequential, causal, or none of these.',
    method:
      'Look for one order that explains every read and keeps to real time (linearizable). If there is none, keep only each client’s own order (sequential). If that fails too, let each client see the writes in a different order, with causes first (causal).',
    exampleSeed: 3,
  },
  'lamport-stamps': {
    generate: (rng, id) => generateStampCase('lamport', rng, id),
    situation: 'Every counter starts at 0. Sends and receives count as events.',
    task: STAMP_TASK,
    method:
      'A message carries the timestamp of its send. The receiver takes the larger of that and its own counter. Then every event adds 1.',
    exampleSeed: 3,
  },
  'lamport-concurrent': {
    generate: (rng, id) => generateConcurrentCase('lamport', rng, id),
    situation: 'Each event shows its Lamport timestamp, and each arrow is a message.',
    task: CONCURRENT_TASK,
    method:
      'From the ringed event, follow the lines and arrows forwards in time. Then start again, and go only backwards. What you can’t reach is concurrent, whatever its timestamp.',
    exampleSeed: 198,
  },
  'vector-stamps': {
    generate: (rng, id) => generateStampCase('vector', rng, id),
    situation: 'Sends and receives count as events. A missing counter is 0.',
    task: STAMP_TASK,
    method:
      'A message carries the timestamp of its send. The receiver takes the larger value of each counter. Then every event adds 1 to its owner’s counter.',
    exampleSeed: 3,
  },
  'vector-concurrent': {
    generate: (rng, id) => generateConcurrentCase('vector', rng, id),
    situation: 'Each event shows its vector timestamp. A missing counter is 0.',
    task: CONCURRENT_TASK,
    method:
      'Two events are concurrent if each is ahead in some counter. Otherwise, a path of lines and arrows leads from the smaller timestamp to the larger.',
    exampleSeed: 198,
  },
};

/** Returns the same case for the same arguments, on every machine. */
export const generateCase = (drill: DrillId, id: CaseId): SkillCase =>
  generators[drill].generate(createRng(id.seed, id.level), id);

export const generateExample = (drill: DrillId): SkillCase =>
  generateCase(drill, { version: 1, level: 1, seed: generators[drill].exampleSeed });

/** Returns the words above an unsolved case. */
export function describeCase(drill: DrillId, skillCase: SkillCase): string {
  const hidesMessages = skillCase.kind === 'concurrent-events' && skillCase.hidesMessages;
  return generators[drill].situation + (hidesMessages ? ' The messages are hidden.' : '');
}

const SHEET_SIZE = 6;

/** Returns the different cases that follow a case, so that its link also names the sheet. */
export function generateSheet(drill: DrillId, id: CaseId): readonly SkillCase[] {
  const cases = new Map<string, SkillCase>();
  let nextSeed = id.seed;
  return drawUntil(() => {
    const drawn = generateCase(drill, { ...id, seed: ++nextSeed });
    cases.set(JSON.stringify(drawn), drawn);
    return cases.size === SHEET_SIZE ? [...cases.values()] : null;
  });
}

/** Goes up after a case that was solved without a miss or a hint, and down after two misses. */
export function getNextLevel(level: Level, { step, answers, accepted }: SkillState, hints: number): Level {
  const missCount = answers.length - accepted.length;
  const change = Number(!step && missCount === 0 && hints === 0) - Number(missCount > 1);
  return LEVELS.find((other) => other === level + change) ?? level;
}
