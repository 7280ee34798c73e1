import { assert, describe, expect, test } from 'vitest';
import { run, say } from '../author';
import { auditBrief } from '../cards/briefs/audit-brief';
import type { BreakPuzzle, Brief, DefendPuzzle } from '../schema/puzzle';
import { auditBreak } from './audit-break';
import { auditDefend } from './audit-defend';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { CASE_FIELDS } from './explore-plays';
import type { LoadedBrief } from './solution';

const beatTheKey = await loadCoursePuzzle<BreakPuzzle>('idempotency-keys', 'beat-the-key');
const threeSales = await loadCoursePuzzle<BreakPuzzle>('isolation', 'three-sales-one-count');
const keepACook = await loadCoursePuzzle<DefendPuzzle>('isolation', 'keep-a-cook');
const worker = (await loadCoursePuzzle<Brief>('job-queues', 'print-one-book')) as LoadedBrief;

const UNSHOWN = [expect.stringContaining('No play shows “Added”')];
const unreached = 'A reason';

describe('the audit of a Break', () => {
  const auditWith = (field: (typeof CASE_FIELDS)[number], added: object, loaded = beatTheKey) => {
    const cases = [{ status: 'degraded', ...added }, ...(loaded.puzzle[field] ?? [])];
    return auditBreak({ ...loaded, puzzle: { ...loaded.puzzle, [field]: cases } });
  };

  test.each(CASE_FIELDS)('fails for an impossible case of %s, unless it gives a reason', (field) => {
    const impossible = say('Added', run.counts('paid', 90));
    expect(auditWith(field, impossible).problems).toEqual(UNSHOWN);
    expect(auditWith(field, { ...impossible, unreached }).problems).toEqual([]);
  });

  test('finds a dead end that needs a drop, and rejects calling it unreached', () => {
    const afterDrop = say('Added', run.has({ type: 'dropped' }));
    const { problems, plays } = auditWith('deadEnds', afterDrop);
    expect(problems).toEqual([]);
    expect(plays['deadEnds[0]']).toBe('drop order 1 phone>till');
    expect(auditWith('deadEnds', { ...afterDrop, unreached }).problems).toEqual([
      expect.stringContaining('remove its `unreached`'),
    ]);
  });

  test('fails for an outcome that would come only after the loss is announced', () => {
    expect(auditWith('outcomes', say('Added', run.counts('counter', 3)), threeSales).problems).toEqual(
      UNSHOWN,
    );
  });
});

test('the audit of a Defend fails for an outcome that an earlier one hides', () => {
  const { outcomes = [] } = keepACook.puzzle;
  assert(outcomes[0]);
  const puzzle = { ...keepACook.puzzle, outcomes: [...outcomes, { ...outcomes[0], text: 'Added' }] };
  expect(auditDefend({ ...keepACook, puzzle })).toEqual(UNSHOWN);
});

describe('the audit of a brief', () => {
  const auditWith = (added: { cards: string[]; unreached?: string }) => {
    const [first, ...others] = worker.puzzle.promises;
    assert(first);
    const cases = [...(first.cases ?? []), { reason: 'Added', ...added }];
    return auditBrief({ ...worker.puzzle, promises: [{ ...first, cases }, ...others] }, worker.solution)
      .problems;
  };

  test('fails for a case that fits no defence, unless it gives a reason', () => {
    expect(auditWith({ cards: ['ack', 'ack'] })).toEqual(UNSHOWN);
    expect(auditWith({ cards: ['ack', 'ack'], unreached })).toEqual([]);
  });

  test('fails for a general reason that a case always replaces', () => {
    expect(auditWith({ cards: [] })).toEqual([
      expect.stringContaining(`No play shows “${worker.puzzle.promises[0]?.reason}”`),
    ]);
  });
});
