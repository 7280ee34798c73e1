// Prints a row for each playground that it is given: its memory after an hour. It is a process of its own, so that it
// runs beside the pages of `playground.ts`.
import { setTimeout } from 'node:timers/promises';
import type { Playground } from '#/course/playground/playground';
import { createChangeSource, resetSession } from '#/engine/running/random-play.fixture';
import type { Slider } from '#/engine/running/running-system';
import { Session } from '#/engine/running/session';
import { second } from '#/engine/units';
import { collectGarbage, type ReportRow } from './measure';

const MAX_GROWTH = 1.2;
const MINUTE_US = 60 * second;

/** Plays at random for the first third of the time, and then holds the two main sliders at their ends. */
function play({ system, rows, sliders }: Playground, durationUs: number): Session {
  const session = new Session(system, rows);
  const { drawChange, drawWaitUs } = createChangeSource(system, 1);
  while (session.nowUs < durationUs / 3) {
    session.apply(drawChange());
    session.advance(session.nowUs + 4 * drawWaitUs());
  }
  resetSession(session);
  for (const slider of sliders.slice(0, 2))
    session.apply({ type: 'set', slider, value: (system.sliders[slider] as Slider).max });
  session.advance(durationUs);
  return session;
}

/** Waits first, because the compiler's background jobs can hold on to a run. */
async function measureHeap(): Promise<number> {
  for (let round = 0; round < 3; round++) {
    await setTimeout(30);
    collectGarbage();
  }
  return process.memoryUsage().heapUsed;
}

async function measureKb(playground: Playground, durationUs: number): Promise<number> {
  const sessions = [play(playground, durationUs)];
  const runs = sessions.flatMap((session) => session.runs.map((run) => new WeakRef(run)));
  const heapBytes = await measureHeap();
  sessions.length = 0;
  const sizeKb = (heapBytes - (await measureHeap())) / 1000;
  if (runs.some((run) => run.deref())) throw new Error('A run was not freed, so its size is unknown.');
  return sizeKb;
}

for (const slug of process.argv.slice(2)) {
  const playground = (await import(new URL(`../../../lessons/${slug}/playground.ts`, import.meta.url).href))
    .default;
  const lateKb = await measureKb(playground, 60 * MINUTE_US);
  const ratio = lateKb / (await measureKb(playground, 6 * MINUTE_US));
  const row: ReportRow = {
    label: `${slug}: memory after 60 minutes beside that after 6`,
    measured: `${ratio.toFixed(2)} times (${Math.round(lateKb)} kB)`,
    goal: `at most ${MAX_GROWTH}`,
    isMet: ratio <= MAX_GROWTH,
  };
  console.log(JSON.stringify(row));
}
