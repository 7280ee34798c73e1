// What real systems leave: writes that nobody heard of again, and long texts that many clients append to. Ours against
// the search as it is usually written, in which both can double with each operation; it is stopped after so many steps,
// and counted as if it had been done.
import type { History, ObjectName } from '#/checkers';
import { decide } from '../../checkers/linearizable/decide';
import { Purse } from '../../checkers/linearizable/purse';
import { wingGong } from '../../checkers/linearizable/wing-gong.fixture';
import { objectCalled } from '../../checkers/objects';
import { appends, randomHistory } from '../../checkers/random-histories.fixture';
import { interleaved, median, type Row, ratio } from './measure';

const ROUNDS = 2;
const SEEDS = 3;

const lost = (name: ObjectName, operations: number) => (seed: number) =>
  randomHistory(name, seed, {
    operations,
    processes: 10,
    values: 0,
    unknown: 35,
    failed: 0,
    false: 0,
    together: 0,
    reads: 50,
  });

/** Without those who ask how much is there: their answers leave little to search for. */
const uncounted =
  (made: (seed: number) => History) =>
  (seed: number): History => {
    const { operations, ...rest } = made(seed);
    return { ...rest, operations: operations.filter(({ type }) => type !== 'length') };
  };

/** `most`: steps after which the usual search is stopped; with long texts it needs a good while for each. */
function row(what: string, name: ObjectName, made: (seed: number) => History, most = 100_000): Row {
  const object = objectCalled(name);
  const histories = Array.from({ length: SEEDS }, (_, seed) => made(seed));
  const found = histories.map(
    (history) => decide(history, object, new Purse({ steps: 5_000_000, bytes: 2 ** 27 })).found,
  );
  const decided = found.filter((word) => word === 'linearizable').length;
  const times = interleaved(
    {
      usual: () => histories.map((history) => wingGong(history, object, most)),
      ours: () =>
        histories.map((history) => decide(history, object, new Purse({ steps: 5_000_000, bytes: 2 ** 27 }))),
    },
    ROUNDS,
  );
  const faster = ratio(times.usual, times.ours);
  return {
    what: `${what}: how much faster than the usual search, stopped after ${most / 1000} thousand steps`,
    measured: `${faster.toFixed(1)} times (${median(times.ours).toFixed(0)} ms for ${SEEDS}); ${decided} of ${SEEDS} decided`,
    goal: `at least 1, and all decided`,
    met: faster >= 1 && decided === SEEDS,
  };
}

export function lostAndLong(): Row[] {
  return [
    row('150 operations on a register, a third of them lost', 'register', lost('register', 150)),
    row('150 operations on a cas-register, a third of them lost', 'cas-register', lost('cas-register', 150)),
    ...(['queue', 'stack'] as const).map((name) =>
      row(`60 operations on a ${name}, a third of them lost`, name, uncounted(lost(name, 60))),
    ),
    ...[10, 25, 50].map((clients) =>
      row(`170 appends by ${clients} clients`, 'kv', (seed) => appends(seed, clients, 170, 0), 5_000),
    ),
    row('300 appends and reads by 50 clients', 'kv', (seed) => appends(seed, 50, 300, 40)),
  ];
}
