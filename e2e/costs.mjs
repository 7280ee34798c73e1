// @ts-check
// What each lesson costs in `npm test`, the most expensive first. It is printed and never judged: machines differ.

/**
 * @param {{ lesson: string, cpuSeconds?: number }[]} verdicts what `lab prove --json` printed
 * @param {Record<string, number>} browserSeconds by lesson
 * @returns {string[]} the lines of a table. A dash: not run, or kept from an earlier run.
 */
export function costLines(verdicts, browserSeconds) {
  const proofs = Object.fromEntries(
    verdicts.flatMap(({ lesson, cpuSeconds }) => (cpuSeconds === undefined ? [] : [[lesson, cpuSeconds]])),
  );
  const sum = (/** @type {string} */ lesson) => (proofs[lesson] ?? 0) + (browserSeconds[lesson] ?? 0);
  const cell = (/** @type {number | undefined} */ seconds) => (seconds?.toFixed(1) ?? '-').padStart(14);
  const rows = Object.keys({ ...proofs, ...browserSeconds })
    .sort((a, b) => sum(b) - sum(a))
    .map((lesson) => `${cell(proofs[lesson])}${cell(browserSeconds[lesson])}  ${lesson}`);
  return rows.length === 0 ? [] : [' proofs, CPU s   browsers, s  lesson', ...rows];
}
