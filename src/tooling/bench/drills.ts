// Times the generation of practice cases. The number of draws varies widely, so the goal is for the slowest seed.
import { LEVELS } from '#/course/drills/case-code';
import { DRILLS } from '#/course/drills/drills';
import { generateCase } from '#/course/drills/generators';
import { median, type ReportRow } from './measure';

const SEEDS = 200;
const MAX_CASE_MS = 100;

/** Processor time, which other work on the machine doesn't inflate. */
function measureCpuMs(work: () => unknown): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

export function run(): ReportRow[] {
  return DRILLS.flatMap(({ id, version }) =>
    LEVELS.map((level) => {
      const timesMs = Array.from({ length: SEEDS }, (_, seed) =>
        measureCpuMs(() => generateCase(id, { version, level, seed })),
      );
      const maxMs = Math.max(...timesMs);
      return {
        label: `${id}, level ${level}: median, slowest of ${SEEDS}`,
        measured: `${median(timesMs).toFixed(1)} ms, ${maxMs.toFixed(1)} ms`,
        goal: `under ${MAX_CASE_MS} ms`,
        isMet: maxMs < MAX_CASE_MS,
      };
    }),
  );
}
