// @vitest-environment happy-dom
import { act, useState } from 'react';
import { expect, test } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedBrief, SavedPlay } from '#/course/puzzles/solution';
import type { Brief } from '#/course/schema/puzzle';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { playFor, stopClock } from '#/web/ui/browser.fixture';
import { renderHook } from '#/web/ui/render.fixture';
import type { FlowCard } from '../board/use-card-editor';
import { type BriefState, useBrief } from './use-brief';

const loaded = (await loadCoursePuzzle<Brief>('idempotency-keys', 'charge-once')) as LoadedBrief;
const START = 'look-up charge save receipt';
const SOLUTION = loaded.solution.moves[0] as string;
const getCard = (id: string) => ({ flow: loaded.puzzle.flows[0], id }) as FlowCard;

function open(initial: Partial<SavedPlay> = {}) {
  stopClock();
  const brief = renderHook(() => {
    const [saved, onChange] = useState<SavedPlay>({ moves: [], hints: 0, best: null, ...initial });
    return { ...useBrief({ loaded, saved, onChange } as BriefPanelProps), saved };
  });
  return Object.assign(brief, {
    /** Runs one action, and returns the state after it. */
    run(action: (state: BriefState) => void) {
      act(() => action(brief.current));
      return brief.current;
    },
    waitForSearch: () => expect.poll(() => brief.current.result).not.toBeNull(),
  });
}

test('a card moves as far as either end of its flow', () => {
  const brief = open();
  brief.run(({ editor }) => editor.toggle(getCard('look-up')));
  expect(brief.current.editor.canMove('up')).toBe(false);
  for (let i = 0; i < 3; i++) brief.run(({ editor }) => editor.move('down'));
  expect([brief.current.design, brief.current.editor.canMove('down')]).toEqual([
    'charge save receipt look-up',
    false,
  ]);
  expect(brief.run(({ editor }) => editor.toggle(getCard('look-up'))).editor.selected).toBeNull();
});

test('a new card takes the place of the one just removed, and the next goes last', () => {
  const brief = open();
  brief.run(({ editor }) => editor.remove(getCard('look-up')));
  brief.run(({ editor }) => editor.add(getCard('lock')));
  expect(brief.run(({ editor }) => editor.add(getCard('cache'))).design).toBe(
    'lock charge save receipt cache',
  );
});

test('a drop that changes nothing, or puts Commit first, is no edit', () => {
  const brief = open({ moves: [`draft:begin commit ${START}`] });
  brief.run(({ editor }) => editor.drop(getCard('charge'), 3));
  expect(brief.run(({ editor }) => editor.drop(getCard('commit'), 0)).undoStack).toEqual([]);
});

test('a transaction that is dropped on a full flow waits for two cards to go', () => {
  const brief = open({ moves: [`draft:lock cache ${START}`] });
  brief.run(({ editor }) => editor.drop(getCard('begin'), 0));
  expect(brief.run(({ editor }) => editor.replace(getCard('lock'))).design).toBe(`cache ${START}`);
  expect(brief.run(({ editor }) => editor.replace(getCard('cache'))).design).toBe(`begin commit ${START}`);
});

test('shows the last hint again before the next, keeps it during an edit, and counts each once', () => {
  const brief = open({ hints: 1 });
  const showHint = () => brief.run((state) => state.showHint()).hintNumber;
  expect([showHint(), showHint(), showHint(), brief.current.saved.hints]).toEqual([1, 2, 1, 2]);
  expect(brief.run(({ editor }) => editor.remove(getCard('save'))).hintNumber).toBe(1);
  expect(brief.run((state) => state.startAttack()).hintNumber).toBeNull();
  expect(brief.run((state) => state.reset())).toMatchObject({ saved: { moves: [], hints: 2 } });
});

test('brings the learner’s design back with Undo after Reset', () => {
  const brief = open({});
  const { design } = brief.run(({ editor }) => editor.remove(getCard('save')));
  expect(design).not.toBe(START);
  expect(brief.run((state) => state.reset()).design).toBe(START);
  expect(brief.run((state) => state.undo()).design).toBe(design);
});

test('opens a damaged design as the starting one, and says so', () => {
  expect(open({ moves: ['draft:gone'] }).current).toMatchObject({ design: START, isDamaged: true });
});

test('the solution is free after a win', () => {
  const brief = open({ moves: [SOLUTION], best: [SOLUTION] });
  expect(brief.run((state) => state.showSolution()).saved.hasGivenUp).toBeUndefined();
});

test('a saved attack opens at its end, keeps its verdict during a replay, and pauses where it is told', async () => {
  const brief = open({ moves: [START] });
  await brief.waitForSearch();
  expect(brief.current.replay.status).toBe('ended');
  const again = brief.run(({ replay }) => replay.toggle()).replay;
  expect(again).toMatchObject({ position: 1, status: 'playing', isFinished: true });
  brief.run(({ replay }) => replay.toggle());
  playFor(5000);
  expect(brief.current.replay).toMatchObject({ position: 1, status: 'paused' });
  expect(brief.run(({ replay }) => replay.seek(2)).replay.leg).toBe('request');
  expect(brief.run(({ replay }) => replay.seek(1)).replay.leg).toBeUndefined();
});

test('a second attack on unchanged cards plays from its start, and an edit drops its result', async () => {
  const brief = open({ moves: [START] });
  await brief.waitForSearch();
  brief.run(({ send }) => send({ type: 'open tray' }));
  expect(brief.run((state) => state.startAttack()).replay).toMatchObject({ position: 1, isFinished: false });
  brief.run(({ editor }) => editor.remove(getCard('save')));
  expect(brief.run((state) => state.startAttack())).toMatchObject({ result: null, isSearching: true });
});
