// Checks hard histories (20 clients, many lost replies), each in its own process to measure peak memory. As a
// script, it takes an object name and a seed, and prints one result.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { checkHistory, type ObjectName, objectNames } from '#/engine/checkers';
import { hardHistory } from '../../engine/checkers/random-histories.fixture';
import type { ReportRow } from './measure';

/** For the whole process, including Node. Queues and stacks need the most: 280 to 320 MB. */
const MAX_PEAK_MB = 350;
const SEEDS = 3;

interface Measurement {
  readonly verdict: string;
  readonly ms: number;
  readonly peakMb: number;
}

function measure(objectName: ObjectName, seed: number): Measurement {
  const startMs = performance.now();
  const { verdict } = checkHistory(hardHistory(objectName, seed), objectName, 'linearizable');
  return { verdict, ms: performance.now() - startMs, peakMb: process.resourceUsage().maxRSS / 1024 };
}

function measureInSubprocess(objectName: ObjectName, seed: number): Measurement {
  const script = fileURLToPath(import.meta.url);
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', '@oxc-node/core/register', script, objectName, `${seed}`],
    {
      encoding: 'utf8',
    },
  );
  if (stdout === '') throw new Error(`The subprocess for ${objectName} printed no result: ${stderr}`);
  return JSON.parse(stdout) as Measurement;
}

export function benchmarkHardHistories(): ReportRow[] {
  return objectNames.map((objectName): ReportRow => {
    const results = Array.from({ length: SEEDS }, (_, seed) => measureInSubprocess(objectName, seed));
    const maxPeakMb = Math.max(...results.map(({ peakMb }) => peakMb));
    const verdicts = results.map(({ verdict, ms }) => `${verdict} ${(ms / 1000).toFixed(2)} s`).join(', ');
    return {
      label: `hard: 200 operations on a ${objectName}, 20 clients`,
      measured: `${verdicts}; peak ${maxPeakMb.toFixed(0)} MB`,
      goal: `under ${MAX_PEAK_MB} MB`,
      isMet: maxPeakMb < MAX_PEAK_MB,
    };
  });
}

const [objectName, seed] = process.argv.slice(2);
if (process.argv[1] === fileURLToPath(import.meta.url) && objectName !== undefined) {
  process.stdout.write(JSON.stringify(measure(objectName as ObjectName, Number(seed))));
}
