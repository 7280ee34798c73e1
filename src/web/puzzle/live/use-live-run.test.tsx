// @vitest-environment happy-dom
import { act, useState } from 'react';
import { beforeEach, describe, expect, test } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import { readTry } from '#/course/puzzles/live';
import type { LivePuzzle } from '#/course/schema/puzzle';
import { ms } from '#/engine/units';
import { playFor, playUntil, stopClock } from '#/web/ui/browser.fixture';
import { render } from '#/web/ui/render.fixture';
import { describeTool } from './describe-tool';
import { type LiveRun, useLiveRun } from './use-live-run';

const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('neither', 'pay-in-silence');
const lab = { system: { ...puzzle, hasOwnFaults: true }, isFreePlay: true, delaysVerdict: true };
const later = { ...puzzle, moments: [{ id: 'later', label: 'Later', atUs: 20 * ms }] };
const parse = (...ids: string[]) => readTry(puzzle, module, ids).moves;
const CRASH = parse('crash payment from 70ms');

let run: LiveRun;

function open(options: Partial<Parameters<typeof useLiveRun>[0]> = {}): void {
  function Host() {
    const [moveIds, onChange] = useState(options.moveIds ?? []);
    run = useLiveRun({ system: puzzle, module, ...options, moveIds, onChange });
    return null;
  }
  render(<Host />);
}

const readPlayback = () => [run.playback.state, run.prepared.player.now() / ms];

beforeEach(stopClock);

test.each([
  [true, 'playing'],
  [false, 'ended'],
])('if the verdict waits (%s), a changed run is %s', (delaysVerdict, state) => {
  open({ delaysVerdict });
  act(() => run.actions.change(CRASH));
  expect([run.playback.state, run.playback.isEndKnown]).toEqual([state, !delaysVerdict]);
  act(run.actions.reset);
  expect(readPlayback()).toEqual(['playing', 0]);
});

test('saved moves open at their end', () => {
  open({ moveIds: ['crash payment'], delaysVerdict: true });
  expect(run.playback.state).toBe('ended');
});

test('a released drag plays from shortly before the first change', () => {
  open({ delaysVerdict: true });
  const moves = parse('crash payment from 190ms');
  act(() => run.actions.preview(moves));
  act(() => run.actions.release(moves));
  const { player } = run.prepared;
  const { msAt } = player.timeScale();
  expect(run.playback.state).toBe('playing');
  expect(msAt(190 * ms) - msAt(player.now())).toBeCloseTo(1_000, 0);
});

test('a step sets where a fault begins, until playback goes on or ends', () => {
  open({ moveIds: ['crash payment'] });
  act(run.playback.stepBack);
  expect(run.playback.pausedUs).toBe(run.prepared.player.now());
  act(run.playback.toggle);
  expect(run.playback.pausedUs).toBeNull();
  act(() => run.playback.seek(20 * ms));
  act(run.playback.skip);
  expect(run.playback.pausedUs).toBeNull();
});

test('Pause between two rounds of an untouched run stops the loop', () => {
  open();
  playUntil(() => run.playback.hasEnded);
  expect(run.playback.state).toBe('playing');
  act(run.playback.toggle);
  playFor(2_500);
  expect(run.playback.state).toBe('ended');
});

test('a tool outlasts its use, but not Reset or Show me', () => {
  open();
  const pickTool = () => act(() => run.actions.pickTool('crash'));
  pickTool();
  act(() => run.actions.change(CRASH));
  expect(run.edits).toMatchObject({ tool: 'crash', isAiming: false });
  act(run.actions.reset);
  expect(run.edits.tool).toBeNull();
  pickTool();
  act(() => run.edits.send({ type: 'show solution', moves: ['crash browser'] }));
  expect(run.edits).toMatchObject({ tool: null, isSolution: true });
  act(() => run.actions.change(CRASH));
  expect(run.edits.isSolution).toBe(false);
});

test('leaving the solution by Undo uses up no step', () => {
  open({ moveIds: ['crash browser'] });
  act(() => run.actions.change(CRASH));
  act(() => run.edits.send({ type: 'show solution', moves: ['slider 150'] }));
  act(run.actions.undo);
  expect([run.edits.moves, run.edits.undoIds]).toEqual([CRASH, ['crash browser']]);
});

test('a paused Lab stays where it is through a fault, its removal and Undo', () => {
  open(lab);
  act(() => run.playback.seek(70 * ms));
  for (const change of [
    () => run.actions.change(CRASH, 70 * ms),
    () => run.actions.remove(run.edits.committedMoves),
    () => run.actions.undo(),
  ]) {
    act(change);
    expect([...readPlayback(), run.playback.pausedUs]).toEqual(['paused', 70, 70 * ms]);
  }
});

describe('picking a tool', () => {
  const pickTool = () => act(() => run.actions.pickTool('crash'));
  const readPrompt = () => describeTool(run, 'crash', false).detail;
  const initialCue = { atUs: 70 * ms };

  test.each([
    ['a puzzle', {}, 0, 'from the start'],
    ['a puzzle with its own moment', { system: later }, 20, 'from 20 ms on'],
    [
      'a puzzle with short faults',
      { system: { ...puzzle, faultDurationUs: 30 * ms } },
      0,
      'for the first 30 ms',
    ],
    ['one with both', { system: { ...later, faultDurationUs: 30 * ms } }, 20, 'from 20 ms to 50 ms'],
    ['a paused puzzle', { initialCue: { ...initialCue, isPaused: true } }, 70, 'from 70 ms on'],
    ['free play', { isFreePlay: true }, 70, 'from 70 ms on'],
    ['the Lab', lab, 70, 'from 70 ms on'],
  ])('stops %s where the fault will begin, and says when', (_, options, atMs, span) => {
    open({ initialCue, ...options });
    pickTool();
    playFor(5_000);
    expect([...readPlayback(), readPrompt()]).toEqual(['paused', atMs, `The node will be down ${span}.`]);
  });

  test('goes back to the system’s own moment after the end of free play, and forgets an earlier pause', () => {
    open({ system: later, isFreePlay: true });
    act(() => run.playback.seek(70 * ms));
    act(run.playback.skip);
    pickTool();
    expect([...readPlayback(), run.playback.pausedUs]).toEqual(['paused', 20, null]);
  });

  test('stays at the end of a run that can go on', () => {
    open({ ...lab, system: { ...lab.system, isContinuous: true }, initialCue: { atUs: Infinity } });
    pickTool();
    expect([run.playback.hasEnded, run.playedTry.beginsNow]).toEqual([true, true]);
  });

  test('names no time while free play runs on', () => {
    open({ isFreePlay: true });
    pickTool();
    act(run.playback.toggle);
    expect(readPrompt()).toBe('The node will be down from now on.');
  });

  test.each([
    ['playing', initialCue],
    ['paused', { ...initialCue, isPaused: true }],
    ['ended', { atUs: Infinity }],
  ])('and another, and putting that away, leaves a run %s where it was', (state, cue) => {
    open({ moveIds: ['crash payment'], initialCue: cue });
    const [, atMs] = readPlayback();
    pickTool();
    act(() => run.actions.pickTool('drop'));
    act(run.actions.dropTool);
    expect(readPlayback()).toEqual([state, atMs]);
  });
});

test('a drag reuses its latest runs, but neither an old one nor one of an earlier drag', () => {
  open();
  function dragTo(atMs: number) {
    act(() => run.actions.preview(parse(`crash payment from ${atMs}ms`)));
    expect(run.playback.state).toBe('ended');
    return run.prepared.player;
  }
  const first = dragTo(1);
  expect([dragTo(2) === first, dragTo(1) === first]).toEqual([false, true]);
  for (let atMs = 2; atMs < 30; atMs++) dragTo(atMs);
  const second = dragTo(1);
  act(() => run.actions.preview(null));
  expect([second === first, dragTo(1) === second]).toEqual([false, false]);
});
