import { describe, expect, it } from 'vitest';
import { checkLinearizable } from '#/engine/checkers/linearizable/check-linearizable';
import { checkOutcomes, crash, playRuns, restart, set } from '#/engine/running/conformance.fixture';
import {
  type Claim,
  checkLimit,
  checkOperations,
  listOfCall,
  parseMs,
  splitNames,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import { type Entry, extractOperations, type OperationRecord } from '#/engine/sim';
import { findMissedWrite } from '../spec';
import { FIRST_PRICE } from './price-judge';
import { createPrices } from './prices';
import { listFailureClaims, readCopy } from './trace-oracle.fixture';

const SIZES = (
  [
    [3, 2, 120],
    [5, 3, 30],
  ] as const
).map(([cityCount, majority, seedCount]) => {
  const system = createPrices(cityCount);
  const designs = [
    { params: { writeQuorum: 1, readQuorum: 1 } },
    { params: { writeQuorum: majority, readQuorum: majority } },
    { params: {}, ownSliders: ['w', 'r'] },
  ];
  return {
    cityCount,
    system,
    designs,
    seedCount,
    runs: playRuns(system, designs, seedCount, [
      // W rises between a write and a stale read.
      [set('w', 1), set('delay', 300), 4.5, set('w', cityCount), 12],
      // Dublin misses an update, and is back for Bob's read.
      [crash('dublin'), 4.75, restart('dublin'), 12],
    ]),
  };
});

const getId = (name: string) => name.toLowerCase().replace('new ', '');
/** Prices only rise in these short runs. */
const parsePrice = (price: unknown) => Number(String(price).slice(1));
const listWrites = (trace: readonly Entry[]) => extractOperations(trace).filter(({ f }) => f === 'write');
const findConfirmed = (trace: readonly Entry[], read: OperationRecord) =>
  listWrites(trace).findLast(
    ({ outcome, completedEntry }) => outcome === 'ok' && Number(completedEntry) < read.invokedEntry,
  );

const listNewerReads = (trace: readonly Entry[], read: OperationRecord) =>
  extractOperations(trace).filter(
    ({ f, outcome, completedEntry, observation }) =>
      f === 'read' &&
      outcome === 'ok' &&
      Number(completedEntry) < read.invokedEntry &&
      parsePrice(observation?.value) > parsePrice(read.observation?.value),
  );

describe.each(SIZES)('the judge of prices in $cityCount cities', ({ system, designs, seedCount, runs }) => {
  it('finds a stale read if the whole history is not linearizable, and only then if every write was answered', () => {
    for (const { trace, outcomes } of runs) {
      const operations = extractOperations(trace)
        .filter(({ f, outcome }) => f === 'write' || outcome === 'ok')
        .map(({ id, f, value, outcome, observation, invokedEntry, completedEntry }) => ({
          process: id,
          type: f,
          value: f === 'write' ? value : (observation?.value ?? null),
          start: invokedEntry,
          end: outcome === 'ok' ? completedEntry : null,
          outcome: outcome === 'open' ? 'unknown' : outcome,
        }));
      const { verdict } = checkLinearizable({ name: '', initial: FIRST_PRICE, operations }, 'register');
      expect(['ok', 'violated']).toContain(verdict);
      const isViolated = verdict === 'violated';
      if (isViolated || listWrites(trace).every(({ outcome }) => outcome === 'ok'))
        expect([...outcomes.keys()].some(({ status }) => status === 'wrong')).toBe(isViolated);
    }
  });

  it('agrees with the spec on every read', () => {
    let staleCount = 0;
    for (const [index, { row, trace, outcomes }] of runs.entries()) {
      const writes = listWrites(trace);
      const statuses = new Map([...outcomes.keys()].map(({ id, status }) => [id, status]));
      for (const read of extractOperations(trace).filter(
        ({ f, outcome }) => f === 'read' && outcome === 'ok',
      )) {
        const price = read.observation?.value ?? null;
        // The spec lets a write without an answer take effect at any later time. Here, each has its version.
        const ended = writes.map((write) =>
          write.value === price && write.outcome === 'unknown' ? { ...write, outcome: 'ok' as const } : write,
        );
        const isStale =
          findMissedWrite(ended, price, read) !== undefined || listNewerReads(trace, read).length > 0;
        expect(statuses.get(read.id), `run ${index}, row ${row}, ${read.id}`).toBe(
          isStale ? 'wrong' : 'right',
        );
        if (row === 1) expect(findMissedWrite(ended, price, read)).toBeUndefined();
        staleCount += Number(isStale);
      }
    }
    expect(staleCount).toBeGreaterThan(seedCount);
  });

  it('takes each outcome from its operation', () => runs.forEach(checkOperations));

  it('says that the timeout is crossed exactly where the delay makes a request fail', () =>
    checkLimit(system, designs, 'delay'));
});

function listClaims(trace: readonly Entry[], op: OperationRecord, all: readonly TracedMessage[]): Claim[] {
  const messages = listOfCall(all, op.id);
  const confirmed = findConfirmed(trace, op);
  const confirmedPrice = parsePrice(confirmed?.value ?? FIRST_PRICE);
  const price = op.observation?.value;
  /** Lists the city that answered a request, and those whose replies it had by then. */
  function listQuorum(id: string): string[] {
    const own = listOfCall(all, id);
    const answer = own.find(({ sent }) => sent.kind === 'answer')?.sent;
    const replies = own.filter(
      ({ sent, end, fate }) =>
        sent.to === answer?.from && fate === 'delivered' && Number(end?.id) < answer.id,
    );
    return [String(answer?.from), ...replies.slice(1).map(({ sent }) => sent.from)].sort();
  }
  const expectQuorum = (id: string | undefined) => (names: string) =>
    expect(splitNames(names).map(getId).sort()).toEqual(listQuorum(id ?? ''));
  const expectWait = (wait: string) =>
    expect((Number(op.completedAt) - op.invokedAt) / 1000).toBe(parseMs(wait));
  const findUpdate = (name: string) =>
    listOfCall(all, confirmed?.id ?? '').find(({ sent }) => sent.kind === 'store' && sent.to === getId(name));
  const expectUpdate = (fate: string) => (name: string) => expect(findUpdate(name)?.fate).toBe(fate);
  const city = '(New York|Dublin|Singapore|Paris|Toronto)';
  const cities = '((?:New York|Dublin|Singapore|Paris|Toronto|, | and )+?)(?=[.,] |\\.$| had)';
  const hasSaved = () =>
    trace.some(
      ({ type, id }) => type === 'persisted' && readCopy(trace, 'singapore', id + 1, null) === op.value,
    );
  return [
    [/(\w+) read (\$\d+)/, (name, read) => expect([getId(name), read]).toEqual([op.node, price])],
    [
      /although Leo had already heard that (\$\d+) was saved/,
      (saved) => {
        expect(saved).toBe(confirmed?.value);
        expect(parsePrice(price)).toBeLessThan(confirmedPrice);
      },
    ],
    [
      /That write had W (\d)(?: at the time)?, so it waited only for (.+?), and(?= the read)/,
      (count, names) => {
        expectQuorum(confirmed?.id)(names);
        const sets = trace.flatMap((entry) =>
          entry.type === 'command' && entry.command.verb === 'set' && entry.command.param === 'writeQuorum'
            ? { id: entry.id, value: entry.command.value }
            : [],
        );
        const inForce = sets.filter(
          ({ id }, index) =>
            id < Number(confirmed?.completedEntry) &&
            (sets[index + 1]?.id ?? Infinity) > Number(confirmed?.invokedEntry),
        );
        if (inForce.length === 1) expect(inForce[0]?.value).toBe(Number(count));
      },
    ],
    [
      /It would be safe if (\w+)’s read had waited for a read repair/,
      (name) => expect(listNewerReads(trace, op).map(({ node }) => node)).toContain(getId(name)),
    ],
    [/A larger W protects only later writes/, () => expect(confirmed).toBeDefined()],
    [
      /although (\w+)’s earlier read had shown the newer (\$\d+)\. No single copy could give both answers/,
      (name, newer) =>
        expect(
          listNewerReads(trace, op).map(({ node, observation }) => [node, observation?.value]),
        ).toContainEqual([getId(name), newer]),
    ],
    [
      /Leo hadn’t heard “saved” for (\$\d+), so R \+ W promises nothing about it/,
      (newer) => expect(parsePrice(newer)).toBeGreaterThan(confirmedPrice),
    ],
    [/(?:the read used only|from the cop(?:y|ies) in) ([^.]+)/, expectQuorum(op.id)],
    [new RegExp(`[Tt]he update to ${city} was stopped by the cut`), expectUpdate('cut')],
    [new RegExp(`[Tt]he update to ${city} was lost`), expectUpdate('lost')],
    [new RegExp(`[Tt]he update to ${city} came while ${city} was down`), expectUpdate('receiver down')],
    [
      new RegExp(`[Tt]he update to ${city} (?:came too late|hadn’t arrived)`),
      (name) => {
        const asked = messages.find(({ sent }) => sent.to === getId(name));
        expect(Number(findUpdate(name)?.end?.id ?? Infinity)).toBeGreaterThan(Number(asked?.end?.id));
      },
    ],
    [
      /Leo hadn’t heard “saved” for that price when the read began\. A read may show such a write, but then later reads must too/,
      () => expect(parsePrice(price)).toBeGreaterThan(confirmedPrice),
    ],
    [
      new RegExp(`${city} had only (\\$\\d+), so the fresh price came from another city`),
      (name, old) => {
        expect(readCopy(trace, getId(name), Number(messages[0]?.end?.id), FIRST_PRICE)).toBe(old);
        expect(parsePrice(old)).toBeLessThan(confirmedPrice);
      },
    ],
    [
      /No newer price had been confirmed or shown when the read began/,
      () => expect(parsePrice(price)).toBe(confirmedPrice),
    ],
    ...listFailureClaims(trace, messages, getId),
    [/So \w+ got no price/, () => expect(op.outcome).not.toBe('ok')],
    [/So Leo can’t know what happened/, () => expect(op.outcome).toBe('unknown')],
    [/In fact, nothing was saved/, () => expect(hasSaved()).toBe(false)],
    [
      /(?:In fact, Singapore saved|Singapore stored) (\$\d+)(?:, and nothing undoes that, so customers may see it)?/,
      (saved) => expect([saved, hasSaved()]).toEqual([op.value, true]),
    ],
    [/waited for no other city/, () => expectQuorum(op.id)('Singapore')],
    [
      new RegExp(`waited until ${cities} had stored it too`),
      (names) => expectQuorum(op.id)(`Singapore, ${names}`),
    ],
    [/(?:So Leo heard “saved” )?after (\d+\sms)/, expectWait],
  ];
}

describe.each(SIZES)('the explanations of prices in $cityCount cities', ({ cityCount, runs }) => {
  it('say only what the raw trace shows, at once and later', () =>
    checkOutcomes(runs, ['stale despite overlap'], ({ trace, params }) => {
      const [operations, messages] = [extractOperations(trace), traceMessages(trace)];
      return (outcome) => {
        const op = operations.find(({ id }) => id === outcome.id) as OperationRecord;
        const getQuorum = (param: string) =>
          Number(
            trace
              .slice(0, op.invokedEntry)
              .flatMap((entry) =>
                entry.type === 'command' && entry.command.verb === 'set' && entry.command.param === param
                  ? entry.command.value
                  : [],
              )
              .at(-1) ?? params[param],
          );
        // The other tests check the statuses.
        const tags: string[] = [outcome.status];
        if (outcome.status === 'wrong' && getQuorum('readQuorum') + getQuorum('writeQuorum') > cityCount)
          tags.push('stale despite overlap');
        return { tags, claims: listClaims(trace, op, messages) };
      };
    }));
});
