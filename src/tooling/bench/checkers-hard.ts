// Checks hard histories (20 clients, many lost replies), each in its own process to measure peak memory. As a
// script, it takes an object name and a seed, and prints one result.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { checkHistory, type ObjectName, objectNames } from '#/checkers';
import { hardHistory } from '../../checkers/random-histories.fixture';
import type { Row } from './measure';

const MAX_PEAK_MB = 256;
const SEEDS = 3;

interface Measurement {
  readonly verdict: string;
  readonly ms: number;
  readonly peakMb: number;
}

function measure(name: ObjectName, seed: number): Measurement {
  const startMs = performance.now();
  const { verdict } = checkHistory(hardHistory(name, seed), name, 'linearizable');
  return { verdict, ms: performance.now() - startMs, peakMb: process.resourceUsage().maxRSS / 1024 };
}

function measureInSubprocess(name: ObjectName, seed: number): Measurement {
  const script = fileURLToPath(import.meta.url);
  const { stdout, stderr } = spawnSync(process.execPath, ['--import', 'tsx', script, name, `${seed}`], {
    encoding: 'utf8',
  });
  if (stdout === '') throw new Error(`A hard ${name} ended without a verdict: ${stderr}`);
  return JSON.parse(stdout) as Measurement;
}

export function benchmarkHardHistories(): Row[] {
  return objectNames.map((name): Row => {
    const results = Array.from({ length: SEEDS }, (_, seed) => measureInSubprocess(name, seed));
    const peak = Math.max(...results.map(({ peakMb }) => peakMb));
    const verdicts = results.map(({ verdict, ms }) => `${verdict} ${(ms / 1000).toFixed(2)} s`).join(', ');
    return {
      label: `hard: 200 operations on a ${name}, 20 clients`,
      measured: `${verdicts}; peak ${peak.toFixed(0)} MB`,
      goal: `under ${MAX_PEAK_MB} MB`,
      isMet: peak < MAX_PEAK_MB,
    };
  });
}

const [name, seed] = process.argv.slice(2);
if (process.argv[1] === fileURLToPath(import.meta.url) && name !== undefined) {
  process.stdout.write(JSON.stringify(measure(name as ObjectName, Number(seed))));
}
