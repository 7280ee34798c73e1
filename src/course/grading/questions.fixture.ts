/** Valid history questions, which tests modify to provoke each error. */

import type { Authored } from '#/engine/scenario/builders/authored';
import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { scenario } from '#/engine/scenario/schema/scenario';
import { clonePlain } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import type { Question } from '../schema/quiz';
import { question } from '../schema/quiz';
import { smallLesson } from '../small-lesson.fixture';
import { verifyQuestion } from '../verify/questions';
import { ScenarioRunner } from '../verify/scenario-runner';

const hints = ['Look at the intervals.', 'What was over when the read began?', 'The write of 1 was over.'];
const commonFields = { section: 'Questions', hints, reason: 'The definition says so.' };

const registerHistory = (
  operations: [process: string, type: 'read' | 'write', value: number | null, number, number | null][],
) => ({
  object: 'register' as const,
  initial: 0,
  operations: operations.map(([process, type, value, start, end]) => ({ process, type, value, start, end })),
});

/** The writes overlap. The reads return 2 and then 1, so the write of 2 must take effect first. */
export const pointsQuestion = {
  ...commonFields,
  id: 'points',
  name: 'A moment for each operation',
  kind: 'linearization-points',
  question: 'Where does each take effect?',
  subject: registerHistory([
    ['A', 'write', 1, 0, 100],
    ['B', 'write', 2, 10, 60],
    ['C', 'read', 2, 20, 50],
    ['C', 'read', 1, 70, 90],
  ]),
  expects: 'points',
  nearMisses: [{ order: [1, 2, 3, 4], because: 'Starting first is not taking effect first.' }],
} satisfies Authored<Question>;

/** Like `pointsQuestion`, but the reads return 1, 2 and 1, so no placement exists. */
export const noPlacementQuestion = {
  ...pointsQuestion,
  id: 'nowhere',
  subject: registerHistory([
    ['A', 'write', 1, 0, 100],
    ['B', 'write', 2, 10, 60],
    ['C', 'read', 1, 20, 30],
    ['C', 'read', 2, 40, 50],
    ['C', 'read', 1, 70, 90],
  ]),
  expects: 'none',
  nearMisses: [{ order: [1, 3, 2, 4, 5], because: 'The last read would have seen 2.' }],
} satisfies Authored<Question>;

export const rpc = await loadProtocol('rpc');
export const runner = new ScenarioRunner(scenario.parse(smallLesson.scenario), rpc);

// biome-ignore lint/suspicious/noExplicitAny: The tests deliberately build invalid questions.
export type Untyped = any;

/** Applies `change` to a copy of a question, then parses and verifies it. */
export function verify(input: unknown, change: (q: Untyped) => void = () => {}) {
  const copy = clonePlain(input) as Untyped;
  change(copy);
  const parsed = question.safeParse(copy);
  if (!parsed.success) throw new Error(formatIssues(parsed.error).join('; '));
  try {
    return verifyQuestion(runner, parsed.data as Question);
  } catch (error) {
    return { verdict: 'failed', detail: (error as Error).message };
  }
}
