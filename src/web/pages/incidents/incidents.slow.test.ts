import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Judge } from '#/course/puzzles/judge';
import { findSlider, getLiveResult, judgeTry } from '#/course/puzzles/live';
import type { EntryOf, Micros } from '#/engine/sim';
import { describeLocation, getDistanceKm } from '#/protocols/round-trips/spec';
import { fallacies, incidents } from '../../../../lessons/incidents';
import { type LoadedIncident, loadIncident } from './load-incident';

const WORDS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const NUMBER = new RegExp(`\\d|\\b(?:${WORDS.join('|')}|once|twice|second|third|minute|million)\\b`, 'g');

const toMs = (us: Micros) => `${Math.round(us / 1000)} ms`;
const toSeconds = (us: Micros) => `${(us / 1_000_000).toFixed(1)} s`;
const countTimes = (count: number) => (count === 1 ? 'once' : `${count} times`);

/** What an incident's texts are compared with. */
function readRun(judge: Judge, loaded: LoadedIncident) {
  const { trace, history } = judge.run;
  const listMessages = <Type extends 'sent' | 'delivered' | 'dropped'>(type: Type, kind: string) =>
    trace.filter((entry): entry is EntryOf<Type> => entry.type === type && entry.kind === kind);
  return {
    ...loaded,
    judge,
    listMessages,
    listEffects: (name: string) =>
      history.flatMap((entry) =>
        entry.type === 'recorded' && entry.record.kind === 'effect' && entry.record.name === name
          ? { at: entry.at, node: entry.node, value: entry.record.value as never }
          : [],
      ),
    /** The orders that were baked. */
    ledger: trace.flatMap((entry) =>
      entry.type === 'persisted' && entry.key === 'ledger' ? (entry.value as unknown as Order) : [],
    ),
    sliderValue: loaded.moves.find((move) => move.type === 'slider')?.value ?? Number.NaN,
  };
}

interface Order {
  readonly from: string;
  readonly orderNumber: number;
  readonly amount: number;
  readonly to?: string;
}

type Run = ReturnType<typeof readRun>;

const getAt = (entries: readonly { at: Micros }[], index: number) => entries.at(index)?.at ?? Number.NaN;

function findStatus({ listEffects }: Run, from: string, orderNumber: number, status: string) {
  return listEffects('status changed').find(({ value }: { value: Order & { status: string } }) => {
    return value.from === from && value.orderNumber === orderNumber && value.status === status;
  });
}

/** For each incident, writes its log and every phrase with a number as its run has them, and asserts its other facts. */
const readers: Record<string, (run: Run) => { log: string[]; phrases: string[] }> = {
  'slow-menu'({ judge, puzzle, listMessages, listEffects }) {
    const [started, finished] = [listEffects('work started'), listEffects('work finished')];
    const getWorkUs = (index: number) => getAt(finished, index) - getAt(started, index);
    const toLine = (dish: number) => `GET dish ${dish} OK ${toMs(getWorkUs(dish - 1))} of work`;
    const [requests, answers] = [listMessages('sent', 'request'), listMessages('delivered', 'answer')];
    const dishes = listEffects('dishes shown').length;
    expect(answers).toHaveLength(requests.length);
    expect(puzzle.situation).toContain('server in London');
    return {
      log: [toLine(1), toLine(2), '…', toLine(dishes)],
      phrases: [
        `${dishes} dishes`,
        `${describeLocation(getDistanceKm(judge.run.view))}, and waits ${toSeconds(getAt(answers, -1) - getAt(requests, 0))}`,
        `${requests.length} round trips to London takes ${toMs(getAt(answers, 0) - getAt(requests, 0) - getWorkUs(0))}`,
      ],
    };
  },
  'wrong-shop'(run) {
    const { listMessages, puzzle, sliderValue } = run;
    const log = listMessages('sent', 'order').map(({ to }, i) => {
      const street = puzzle.scenario.nodes.find(({ id }) => id === to)?.label;
      return `order ${i + 1} to ${street} ${findStatus(run, 'nora', i + 1, 'confirmed') ? 'OK' : '“not here”'}`;
    });
    const orderNumber = log.findIndex((line) => !line.endsWith('OK')) + 1;
    const ordinals = ['first', 'second', 'third'];
    expect(listMessages('delivered', 'wrong address')).toHaveLength(1);
    expect(puzzle.situation).toContain('hairdresser');
    return {
      log,
      phrases: [
        `${ordinals[orderNumber - 1]} was answered by a hairdresser`,
        `${ordinals[log.length - 1]} worked again`,
        `order ${orderNumber} did arrive`,
        `for ${sliderValue} ${findSlider(puzzle)?.unit}`,
      ],
    };
  },
  'burnt-pizza'({ judge, puzzle, listMessages, listEffects, sliderValue }) {
    const [taken, shown] = [listEffects('picture taken'), listEffects('shown')];
    expect(sliderValue).toBeGreaterThan(findSlider(puzzle)?.start ?? Infinity);
    expect(judge.getValue({ number: 'burnt' })).toBe(1);
    expect(listMessages('dropped', 'picture')).toEqual([]);
    return {
      log: [1, 40, 80].map(
        (n) => `picture ${n} shown ${toSeconds(getAt(shown, n - 1) - getAt(taken, n - 1))} old`,
      ),
      phrases: ['data per second'],
    };
  },
  'nine-pizzas'(run) {
    const { listMessages, listEffects, ledger } = run;
    const ordered = listEffects('order placed').map(({ value }: { value: Order }) => value.amount);
    const baked = ledger.map(({ amount }) => amount);
    const sent = listMessages('sent', 'order').filter(({ from }) => from === 'phone');
    const [forwarded] = listEffects('order forwarded').map(({ value }) => value as Record<string, number>);
    expect((Number(forwarded?.received) ^ Number(forwarded?.forwarded)).toString(2)).toMatch(/^10*$/);
    return {
      log: [
        `phone sent amount=${ordered}`,
        `kitchen received amount=${baked}`,
        `phone received ${findStatus(run, 'phone', 1, 'confirmed') && 'OK'}`,
      ],
      phrases: [
        `for ${WORDS[Number(baked)]}`,
        `sent ${countTimes(sent.length)}, arrived ${countTimes(ledger.length)}`,
        `turns ${ordered} into ${baked}`,
      ],
    };
  },
  'failed-but-baked'(run) {
    const startUs = getAt(run.listMessages('sent', 'order'), 0);
    const toLine = (app: string, status: string, text: string) =>
      `${app} ${toMs((findStatus(run, app, 1, status)?.at ?? Number.NaN) - startUs)} ${text}`;
    expect(run.ledger.map(({ from }) => from)).toEqual(['train', 'ferry']);
    return {
      log: [
        toLine('train', 'confirmed', 'OK'),
        toLine('ferry', 'timed-out', '“Order failed”'),
        toLine('ferry', 'confirmed-late', 'OK, too late'),
      ],
      phrases: [],
    };
  },
  'quiet-minute'({ judge, puzzle, listMessages, listEffects }) {
    const questions = listMessages('sent', 'question');
    const lines = listEffects('billed').map(({ value }) => `GET status OK ${value / 1000} kB no news`);
    expect(listEffects('no news')).toHaveLength(questions.length);
    expect(judge.meets([{ count: { type: 'crashed', node: 'courier' }, is: 1 }])).toBe(true);
    expect(getAt(questions, 1) - getAt(questions, 0)).toBe(1_000_000);
    expect(getAt(questions, -1)).toBe(60_000_000);
    expect(puzzle.situation).toContain('a million');
    return {
      log: [...lines.slice(0, 2), `… ${lines.length} times for each customer`],
      phrases: ['quiet minute', 'million customers', 'every second'],
    };
  },
  'pizza-for-nobody'({ judge, puzzle, listMessages, ledger }) {
    const lost = ledger.filter(({ to }) => !to);
    const isLost = ({ from, nth }: { from: string; nth: number }) =>
      from === lost[0]?.from && nth === lost[0].orderNumber;
    const sent = listMessages('sent', 'order').filter(isLost);
    const releases = judge.run.trace.filter((entry) => entry.type === 'invoked' && entry.f !== 'order');
    expect(sent[0]?.body).toHaveProperty('address');
    expect(ledger).toHaveLength(listMessages('sent', 'order').length);
    expect(releases).toHaveLength(puzzle.scenario.nodes.length);
    return {
      log: [
        `${toSeconds(getAt(sent, 0))} ${lost[0]?.from} sends address`,
        `${[...new Set(releases.map(({ at }) => toSeconds(at)))]} all run the new code`,
        `${toSeconds(getAt(listMessages('delivered', 'order').filter(isLost), 0))} kitchen finds no deliverTo`,
      ],
      phrases: [`${WORDS[releases.length]} teams`, `${WORDS[lost.length]} of ${WORDS[ledger.length]} pizzas`],
    };
  },
  'two-errors'(run) {
    const { listMessages, listEffects, ledger } = run;
    const numbers = listEffects('order placed').map((_, i) => i + 1);
    const failed = numbers.filter((n) => findStatus(run, 'app', n, 'timed-out'));
    const isBaked = (n: number) => ledger.some(({ orderNumber }) => orderNumber === n);
    const [lostOrders, lostAnswers] = ['order', 'confirmation'].map((kind) =>
      listMessages('dropped', kind).map(({ nth }) => nth),
    );
    expect(listMessages('sent', 'order')).toHaveLength(numbers.length);
    return {
      log: numbers.map(
        (n) =>
          `#${n} app: ${failed.includes(n) ? 'gave up' : 'done'} kitchen: ${isBaked(n) ? 'baked' : 'no entry'}`,
      ),
      phrases: [
        `${WORDS[failed.length]} errors, ${WORDS[failed.filter(isBaked).length]} pizza`,
        `${WORDS[numbers.length]} customers`,
        `gave up on ${WORDS[failed.length]} of them. ${WORDS[failed.filter(isBaked).length]} of those got a pizza`,
        `for #${lostAnswers} and order #${lostOrders} are lost`,
        `explain #${lostAnswers}, but order #${lostOrders} never`,
      ],
    };
  },
};

describe.each(incidents)('$id', (incident) => {
  const { id, title, story, log, cause, fix, against } = incident;

  it('has only numbers that its run has', async () => {
    const loaded = await loadIncident(id);
    const judge = judgeTry(loaded.puzzle, loaded.module, loaded.moves);
    const expected = readers[id]?.(readRun(judge, loaded));
    expect(getLiveResult(loaded.puzzle, judge).isWon).toBe(true);
    expect(log.map((line) => line.replace(/ +/g, ' '))).toEqual(expected?.log);

    let text = [title, story, cause, fix, ...Object.values(against)].join('\n').toLowerCase();
    for (const phrase of expected?.phrases ?? []) {
      expect(text).toContain(phrase.toLowerCase());
      text = text.replace(phrase.toLowerCase(), '');
    }
    expect(text.match(NUMBER)).toBeNull();
  });

  it('doesn’t name its cause in its id or title', () => {
    expect(`${id} ${title}`).not.toMatch(new RegExp(Object.keys(fallacies).join('|'), 'i'));
  });
});

it('asks each fallacy once, in another order than the lessons', () => {
  const asked = incidents.map(({ fallacy }) => fallacy);
  expect(asked.toSorted()).toEqual(Object.keys(fallacies).toSorted());
  expect(asked).not.toEqual(Object.keys(fallacies));
});

it('names each fallacy as its lesson does', () => {
  for (const { lesson, name } of Object.values(fallacies))
    expect(readFileSync(`lessons/${lesson}/lesson.mdx`, 'utf8').toLowerCase()).toContain(
      `“${name.toLowerCase()}”`,
    );
});

it('rejects an unknown incident', async () => {
  await expect(loadIncident('nothing')).rejects.toThrow('There is no incident called nothing.');
});
