import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { formatClock } from '../time/timestamp';
import { mergeLines } from './merged-log';
import pizzaLogs from './scenarios/lamport';
import { formatLine } from './types';

const module = await loadProtocol('logical-clocks');
const scenario = schema.parse(pizzaLogs) as Scenario;

const runScenario = (knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = runToEnd(scenario, module, { ...variant, knobs });
  const merged = mergeLines(run.view);
  return {
    log: merged.map((line) => `${line.misplacedCause ? '! ' : ''}${formatLine(line)}`),
    lamportNumbers: merged.map(({ number }) => number).join(' '),
    text: getResult(scenario, module, { ...run, metrics: null })?.text,
  };
};

describe('the merged log', () => {
  it('sorted by wall clock, puts effects first if a clock is off by more than the latency', () => {
    expect(runScenario()).toEqual({
      log: [
        '! pizza paid',
        'pizza ordered',
        'pizza cooked',
        '! taco paid',
        'taco ordered',
        'taco cooked',
        'door opened',
      ],
      lamportNumbers: '2 1 3 3 2 4 1',
      text: 'The log says: pizza paid, then pizza ordered.',
    });
    expect(runScenario({ 'payment-clock': 200 }).text).toBe('The log says: pizza cooked, then pizza paid.');
    expect(runScenario({ 'payment-clock': -40 }).text).toBe('Every line comes after its cause.');
  });

  it('sorted by Lamport timestamp, puts causes first and orders concurrent lines arbitrarily', () => {
    expect(runScenario({ sort: 'number' })).toEqual({
      log: [
        'pizza ordered',
        'door opened',
        'taco ordered',
        'pizza paid',
        'taco paid',
        'pizza cooked',
        'taco cooked',
      ],
      lamportNumbers: '1 1 2 2 3 3 4',
      text: 'Every line comes after its cause.',
    });
  });

  it('advances the door’s Lamport clock on a message from the kitchen', () => {
    const command = { verb: 'invoke', node: nodeId('kitchen'), op: { f: 'notify', value: 'door' } } as const;
    const result = runScenario({ sort: 'number' }, { script: [{ at: 1_300_000, command }] });
    expect(result.lamportNumbers).toBe('1 2 2 3 3 4 5');
  });
});

describe('a backup as of 1,000 ms, sorted by timestamp', () => {
  const takeBackup = (timestamps: string, clockOffsetMs = -200) => {
    const params = { sort: 'timestamp', timestamps, backupUs: 1_000_000 };
    const backupScenario = { ...scenario, spec: 'backup' };
    const run = runToEnd(backupScenario, module, { knobs: { 'payment-clock': clockOffsetMs }, params });
    return {
      saved: mergeLines(run.view)
        .filter(({ isInBackup }) => isInBackup)
        .map((line) => `${formatLine(line)}, ${line.time && formatClock(line.time)}`),
      text: getResult(backupScenario, module, { ...run, metrics: null })?.text,
    };
  };
  it('contains a payment without its order if a wall clock is slow', () => {
    expect(takeBackup('clock')).toEqual({
      saved: ['pizza paid, 440 ms', 'pizza ordered, 600 ms', 'pizza cooked, 680 ms', 'taco paid, 940 ms'],
      text: 'In the backup, the taco is paid, but not ordered.',
    });
  });
  it('contains the cause of every effect with hybrid timestamps', () => {
    expect(takeBackup('hybrid')).toEqual({
      saved: ['pizza ordered, 600 ms', 'pizza paid, 600 ms + 1', 'pizza cooked, 680 ms'],
      text: 'The backup is consistent: every line in it has its cause.',
    });
  });
  it('omits lines whose timestamps a fast clock has pushed past the cutoff', () => {
    expect(takeBackup('hybrid', 400).saved).toEqual(['pizza ordered, 600 ms']);
  });
});

it('logs a duplicated job only once', () => {
  const command = {
    verb: 'duplicate',
    message: { from: nodeId('shop'), to: nodeId('payment'), kind: 'job', nth: 1 },
  } as const;
  const duplicated: Variant = { script: [{ when: { type: 'sent', kind: 'job' }, afterUs: 1000, command }] };
  expect(runScenario({}, duplicated).log).toEqual(runScenario().log);
});
