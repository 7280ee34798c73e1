// `npm run bench [name …]`. Benchmarks report ratios against baselines measured in the same run, because
// absolute times depend on the machine. To add one, export `run` from a file here and list it below.
import type { ReportRow } from './measure';

const benchmarks: Readonly<Record<string, () => Promise<{ run: () => ReportRow[] | Promise<ReportRow[]> }>>> =
  {
    simulator: () => import('./simulator'),
    explore: () => import('./explore'),
    fuzz: () => import('./fuzz'),
    exercises: () => import('./exercises'),
    solver: () => import('./solver'),
    checkers: () => import('./checkers'),
    figure: () => import('./figure'),
    lessons: () => import('./lessons'),
    page: () => import('./first-visit'),
    raft: () => import('./raft'),
  };

const selectedNames = process.argv.slice(2);
const unknownNames = selectedNames.filter((name) => !(name in benchmarks));
if (unknownNames.length > 0) {
  console.error(
    `No benchmark is called ${unknownNames.join(', ')}. There are: ${Object.keys(benchmarks).join(', ')}.`,
  );
  process.exit(2);
}
if (!globalThis.gc) {
  console.error(
    'Benchmarks need access to the garbage collector: node --expose-gc --import tsx src/tooling/bench/main.ts',
  );
  process.exit(2);
}

for (const [name, load] of Object.entries(benchmarks)) {
  if (selectedNames.length > 0 && !selectedNames.includes(name)) continue;
  const rows = await (await load()).run();
  const width = Math.max(...rows.map((row) => row.label.length));
  console.log(`\n${name}`);
  for (const { label, measured, goal, isMet } of rows) {
    const verdict = goal === undefined ? '' : `  goal ${goal}: ${isMet ? 'met' : 'MISSED'}`;
    console.log(`  ${label.padEnd(width)}  ${measured}${verdict}`);
  }
}
