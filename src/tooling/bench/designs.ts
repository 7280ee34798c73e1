// Compares the search of designs with the unreduced one, times the briefs' verdicts, and measures memory.

import { type Arrangement, getStartArrangement, parseArrangement } from '#/course/cards/briefs/arrangement';
import { attackBrief } from '#/course/cards/briefs/attack-brief';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedBrief } from '#/course/puzzles/solution';
import { compileDesign } from '#/engine/cards/compile-design';
import { readCase } from '#/engine/cards/designs.fixture';
import { checkDesign, finishSearch, searchDesign } from '#/engine/cards/search/check-design';
import { formatNumber } from '#/engine/text';
import { collectGarbage, median, medianRatio, type ReportRow, timeInterleaved } from './measure';

const ROUNDS = 3;
const COMPARED_CASES = ['oversell.fix', 'probe-idempotency.completer', 'probe-outbox.one-user'];
/** Browsers don't throttle workers, so the time is multiplied instead. */
const THROTTLING = 4;
const MAX_VERDICT_MS = 1_000;
const MAX_MEGABYTES = 256;
const STATES_PER_SAMPLE = 25_000;

function compareSearches(name: string): ReportRow {
  const program = compileDesign(readCase(name));
  const searches = {
    reduced: () => checkDesign(program),
    unreduced: () => checkDesign(program, { isReduced: false }),
  };
  const times = timeInterleaved(searches, ROUNDS);
  const describe = (side: keyof typeof searches) => {
    const { stateCount } = searches[side]();
    return `${formatNumber(stateCount)} states at ${formatNumber(Math.round((1000 * stateCount) / median(times[side])))} per second`;
  };
  return {
    label: `${name}, against the unreduced search`,
    measured: `${medianRatio(times.unreduced, times.reduced).toFixed(1)} times its speed: ${describe('reduced')}, against ${describe('unreduced')}`,
  };
}

function getLiveMegabytes(): number {
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}

function measureMemory(): ReportRow {
  const users = ['Ann', 'Bob'].map((name) => ({ name, asks: 'order', retries: 'same key' as const }));
  const before = getLiveMegabytes();
  let [peak, sampledStates] = [0, 0];
  for (const states of searchDesign(compileDesign({ ...readCase('probe-outbox.one-user'), users }))) {
    if (states < sampledStates + STATES_PER_SAMPLE) continue;
    sampledStates = states;
    peak = Math.max(peak, getLiveMegabytes() - before);
  }
  return {
    label: 'an outbox with two users, live memory',
    measured: `${Math.round(peak)} MB at ${formatNumber(sampledStates)} states`,
    goal: `at most ${MAX_MEGABYTES} MB`,
    isMet: peak <= MAX_MEGABYTES,
  };
}

function timeBrief({ puzzle, solution }: LoadedBrief): ReportRow {
  const attack = (arrangement: Arrangement) => finishSearch(attackBrief({ brief: puzzle, arrangement }));
  const winning = parseArrangement(puzzle, solution.moves[0] ?? '') ?? [];
  const times = timeInterleaved(
    { first: () => attack(getStartArrangement(puzzle)), winning: () => attack(winning) },
    ROUNDS,
  );
  const [firstMs, winningMs] = [THROTTLING * median(times.first), THROTTLING * median(times.winning)];
  return {
    label: `${puzzle.id}, first verdict × ${THROTTLING}`,
    measured: `${Math.round(firstMs)} ms (the winning design: ${Math.round(winningMs)} ms)`,
    goal: `at most ${MAX_VERDICT_MS} ms`,
    isMet: firstMs <= MAX_VERDICT_MS,
  };
}

export async function run(): Promise<ReportRow[]> {
  const briefs = (await loadCoursePuzzles()).filter((loaded) => loaded.module === null);
  return [...briefs.map(timeBrief), ...COMPARED_CASES.map(compareSearches), measureMemory()];
}
