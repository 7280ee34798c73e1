import { describe, expect, it } from 'vitest';
import { bankAndFeed } from '.';
import {
  type Call,
  crash,
  heal,
  isolateA,
  ms,
  restart,
  runCluster,
  type TimedCommand,
} from './cluster.fixture';

describe('bankAndFeed', () => {
  const withdraw = (atMs: number, client: string): Call => [
    atMs,
    client,
    'cas',
    { key: 'account', value: [100, 40] },
  ];
  const post = (atMs: number, client: string, value: string): Call => [
    atMs,
    client,
    'write',
    { key: 'feed', value },
  ];
  const calls = [
    withdraw(10, 'bob'),
    withdraw(20, 'alice'),
    post(1200, 'bob', 'rain'),
    post(1200, 'alice', 'sun'),
  ];
  /** Runs the calls while A (the leader) and its client Alice are partitioned from the rest. */
  const runPartitioned = (
    accountPolicy: string,
    feedPolicy: string,
    commands: TimedCommand[] = [isolateA(5)],
  ) => runCluster(bankAndFeed, { accountPolicy, feedPolicy }, calls, commands);
  const findViolations = (accountPolicy: string, feedPolicy: string) =>
    runPartitioned(accountPolicy, feedPolicy).violations.filter((name) => name !== 'no operation answered');

  it('applies a separate policy to each key', () => {
    const leaderTimeout = 'unknown error "the leader does not answer"';
    const unavailable = 'failed error "unavailable"';
    expect(runPartitioned('majority', 'available').results).toEqual([
      leaderTimeout,
      unavailable,
      'ok value "rain"',
      'ok value "sun"',
    ]);
    expect(runPartitioned('available', 'majority').results).toEqual([
      'ok value true',
      'ok value true',
      'ok value "rain"',
      unavailable,
    ]);
    expect(runPartitioned('leader', 'leader').results).toEqual([
      leaderTimeout,
      'ok value true',
      leaderTimeout,
      'ok value "sun"',
    ]);
  });
  it('checks availability and correctness per key', () => {
    expect(findViolations('majority', 'available')).toEqual([
      'every operation answered',
      'replicas agree',
      'the account is up',
    ]);
    expect(findViolations('available', 'majority')).toEqual([
      'every operation answered',
      'replicas agree',
      'nobody overdraws',
      'the feed is up',
    ]);
    const unanswered = runCluster(
      bankAndFeed,
      { accountPolicy: 'majority' },
      [withdraw(10, 'alice')],
      [isolateA(5)],
    );
    expect(unanswered.violations).not.toContain('no operation answered');
    expect(runCluster(bankAndFeed, {}, [withdraw(10, 'alice')]).violations).toContain(
      'no operation answered',
    );
  });
  it('resumes replication after a crash according to each key’s policy', () => {
    const getSenders = (accountPolicy: string, feedPolicy: string) => {
      const params = { accountPolicy, feedPolicy };
      const commands = [isolateA(5), crash(200, 'B'), heal(210), restart(220, 'B')];
      const { simulation } = runCluster(bankAndFeed, params, [post(10, 'bob', 'rain')], commands);
      const sent = simulation.trace.filter(
        (e) => e.type === 'sent' && e.kind === 'replicate' && e.at > ms(210),
      );
      return new Set(sent.map((e) => (e.type === 'sent' ? e.from : '')));
    };
    expect(getSenders('majority', 'available')).toEqual(new Set(['B']));
    expect(getSenders('available', 'majority')).toEqual(new Set());
  });
  it('describes the values and the leader', () => {
    const getLabel = (accountPolicy: string, feedPolicy: string, workload: readonly Call[]) =>
      runCluster(bankAndFeed, { accountPolicy, feedPolicy }, workload).view.nodes[0]?.label;
    const workload = [withdraw(10, 'alice'), post(500, 'alice', 'sun')];
    expect(getLabel('majority', 'available', workload)).toBe('leads, 40, sun');
    expect(getLabel('available', 'majority', workload)).toBe('40, sun');
    expect(getLabel('available', 'available', [])).toBe('100');
  });
  it('rejects unknown keys and compare-and-set on the feed', () => {
    const { results } = runCluster(bankAndFeed, {}, [
      [0, 'alice', 'cas', { key: 'feed', value: ['rain', 'sun'] }],
      [10, 'alice', 'read', { key: 'weather' }],
      [20, 'alice', 'write', 5],
    ]);
    expect(results).toEqual([
      'failed error "there is no cas of feed here"',
      'failed error "there is no read of weather here"',
      'failed error "there is no write here"',
    ]);
  });
});
