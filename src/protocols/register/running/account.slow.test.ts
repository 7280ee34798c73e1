import { sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { checkLinearizable } from '#/engine/checkers/linearizable/check-linearizable';
import type { HistoryOperation } from '#/engine/checkers/operation-history';
import { checkOutcomes, listSeeds } from '#/engine/running/conformance.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { playRandomly, type RecordedRun } from '#/engine/running/random-play.fixture';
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
import type { Receipt } from '../edits';
import type { ReplicaRecord } from '../types';
import { account } from './account';
import { OPENING_BALANCE, REPLICAS } from './account-judge';
import { listFailureClaims, readCopy } from './trace-oracle.fixture';

const DESIGNS = [
  { params: { policy: 'available' } },
  { params: { policy: 'paxos' } },
  { params: { policy: 'unanimous' } },
];
const SEEDS = listSeeds(120);

/** Deposits as large as withdrawals often cancel out, which the usual amounts hardly ever do. */
const withEqualAmounts: typeof account = {
  ...account,
  getRequests: (...args) =>
    account
      .getRequests(...args)
      .map(({ node, op }) => ({ node, op: { ...op, value: 60 * Math.sign(Number(op.value)) } })),
};
const plays = SEEDS.map((seed) => playRandomly(seed % 2 === 0 ? account : withEqualAmounts, DESIGNS, seed));

const getCopy = (trace: readonly Entry[], node: string, before = Infinity) =>
  Number(readCopy(trace, node, before, OPENING_BALANCE));

const getReceipt = (op: OperationRecord | undefined) => op?.observation?.value as Receipt;

/** Finds where a replica first saved its answer to a request. */
function findSaved(trace: readonly Entry[], { id, node }: OperationRecord) {
  for (const entry of trace) {
    const served = entry.type === 'persisted' ? (entry.value as ReplicaRecord).served[node] : undefined;
    if (served?.answer !== undefined && `${node}/${served.serial}` === id)
      return { entry, receipt: served.answer as Receipt };
  }
  return undefined;
}

/** An approved payment is a compare-and-set of the balance, and a declined one is a read. */
function isLinearizable(trace: readonly Entry[]): boolean {
  const operations = extractOperations(trace).flatMap((op): HistoryOperation[] => {
    const receipt = findSaved(trace, op)?.receipt;
    if (!receipt || op.outcome === 'failed') return [];
    const isOk = op.outcome === 'ok';
    const times = { process: op.id, start: op.invokedEntry, end: isOk ? op.completedEntry : null };
    const outcome = isOk ? 'ok' : 'unknown';
    const { isApproved, balance } = receipt;
    if (!isApproved) return isOk ? [{ ...times, outcome, type: 'read', value: balance }] : [];
    return [{ ...times, outcome, type: 'cas', value: [balance - Number(op.value), balance], result: true }];
  });
  const { verdict } = checkLinearizable({ name: '', initial: OPENING_BALANCE, operations }, 'cas-register');
  expect(['ok', 'violated']).toContain(verdict);
  return verdict === 'ok';
}

describe('the judge of an account', () => {
  it('finds a wrong balance exactly if the whole history is not linearizable', () => {
    const verdicts = plays.flatMap(({ session, runs }, seed) =>
      runs.map(({ trace }, row) => {
        const isRight = isLinearizable(trace);
        expect(session.runs[row]?.wrongCount === 0, `seed ${seed}, row ${row}`).toBe(isRight);
        if (row > 0) expect(isRight).toBe(true);
        return isRight;
      }),
    );
    expect(verdicts.filter((isRight) => !isRight).length).toBeGreaterThan(SEEDS.length / 4);
  });

  it('accounts for every dollar of the requests with an unknown result', () => {
    for (const [seed, { session, runs }] of plays.entries())
      for (const row of [1, 2]) {
        const { trace, outcomes } = runs[row] as RecordedRun;
        const texts = new Map([...outcomes.keys()].map(({ id, explain }) => [id, explain().text]));
        const operations = extractOperations(trace);
        const effects = operations.map((op) => {
          if (op.outcome === 'ok') return getReceipt(op).isApproved ? op.value : 0;
          return /has left|is in the account/.test(texts.get(op.id) ?? '') ? op.value : 0;
        });
        const last = operations.findLast(({ outcome }) => outcome === 'ok');
        const { balance } = getReceipt(last);
        expect(OPENING_BALANCE + sum(effects, Number), `seed ${seed}, row ${row}`).toBe(balance);
        if (last === operations.at(-1))
          expect(session.runs[row]?.getMoment().facts).toMatchObject({ balance });
      }
  });
});

/** Adds up the payments that were decided before an entry, from the last balance that was written off. */
function addUpPayments({ trace, outcomes }: RecordedRun, before: number): number {
  const settled = [...outcomes.keys()].findLast(
    ({ node, moment }) => node === null && moment.view.index < Number(trace[before]?.event),
  );
  const from = trace.findLastIndex(({ event }) => event <= (settled?.moment.view.index ?? -1));
  const effects = extractOperations(trace).map((op) => {
    const saved = findSaved(trace, op);
    return saved?.receipt.isApproved && saved.entry.id > from && saved.entry.id < before ? op.value : 0;
  });
  return getCopy(trace, 'A', from + 1) + sum(effects, Number);
}

const DOLLARS = '(−?\\$\\d+)';
const parseDollars = (text: string) => Number(text.replace('−', '-').replace('$', ''));

function listOverwriteClaims(run: RecordedRun, { moment }: KeptOutcome): Claim[] {
  const last = run.trace.findLastIndex(({ event }) => event <= moment.view.index);
  const expectAgreed = (amount: string) =>
    expect(REPLICAS.map((node) => getCopy(run.trace, node, last + 1))).toEqual(
      REPLICAS.map(() => parseDollars(amount)),
    );
  return [
    [new RegExp(`All copies agree again, on ${DOLLARS}`), expectAgreed],
    [
      new RegExp(`The balance should be ${DOLLARS}`),
      (amount) => expect(addUpPayments(run, last)).toBe(parseDollars(amount)),
    ],
    [
      /The last writer wins, so (\w)’s copy replaced the others, and it lacks [^.]+/,
      (node) => {
        const newest = extractOperations(run.trace)
          .flatMap((op) => findSaved(run.trace, op) ?? [])
          .filter(({ entry, receipt }) => receipt.isApproved && entry.id <= last)
          .filter(({ entry }, _, all) => all.every((other) => other.entry.at <= entry.at));
        expect(newest.map(({ entry }) => entry.node)).toContain(node);
      },
    ],
    [
      /Only by luck do they cancel out/,
      () => expect(addUpPayments(run, last)).toBe(getCopy(run.trace, 'A', last + 1)),
    ],
    [new RegExp(`The bank goes on from ${DOLLARS}, and never notices`), expectAgreed],
  ];
}

function listRequestClaims(run: RecordedRun, op: OperationRecord, all: readonly TracedMessage[]): Claim[] {
  const { trace } = run;
  const messages = listOfCall(all, op.id);
  const saved = findSaved(trace, op);
  const home = messages[0]?.sent.to ?? '';
  const decidedAt = Number(saved?.entry.id);
  const seen = saved && saved.receipt.balance - (saved.receipt.isApproved ? Number(op.value) : 0);
  const overlaps = extractOperations(trace).some(
    (other) => other.id !== op.id && other.invokedAt === op.invokedAt,
  );
  const expectTrue = (balance: unknown) => overlaps || expect(addUpPayments(run, decidedAt)).toBe(balance);
  const expectOwnCopy = (amount: string) =>
    expect(getCopy(trace, home, decidedAt)).toBe(parseDollars(amount));
  const expectApproved = (sign: number) => (name: string, amount: string) => {
    expect([name.toLowerCase(), sign * parseDollars(amount)]).toEqual([op.node, op.value]);
    expect(op.observation?.value).toMatchObject({ isApproved: true });
  };
  const updateFates = all
    .filter(({ sent }) => sent.kind === 'replicate' && sent.to === home && sent.id < decidedAt)
    .map(({ fate, end }) => (Number(end?.id ?? Infinity) > decidedAt ? [fate, 'late'] : [fate]));
  const expectUpdate = (fate: string) => () => expect(updateFates.flat()).toContain(fate);
  return [
    [
      /the other customer’s newer request cancelled its exchange with (\w(?: and \w)?)/,
      (list) => {
        for (const node of splitNames(list)) {
          const mine = messages.findLast(({ sent, end }) => end && (sent.from === node || sent.to === node));
          const isNewerQuery = ({ sent, end }: TracedMessage) =>
            sent.kind === 'query' &&
            sent.from !== home &&
            sent.at >= op.invokedAt &&
            Number(sent.to === node ? end?.id : sent.id) < Number(mine?.end?.id);
          expect(all.some(isNewerQuery)).toBe(true);
        }
      },
    ],
    [new RegExp(`paid (\\w+) ${DOLLARS}`), expectApproved(-1)],
    [new RegExp(`accepted (\\w+)’s ${DOLLARS}`), expectApproved(1)],
    [/declined \w+’s withdrawal/, () => expect(op.observation?.value).toMatchObject({ isApproved: false })],
    [new RegExp(`(?:because its own copy said|and added it to its own copy of) ${DOLLARS}`), expectOwnCopy],
    [/That copy was up to date|The answer was right only by luck/, () => expectTrue(seen)],
    [
      new RegExp(`The account really had ${DOLLARS} before that`),
      (amount) => expectTrue(parseDollars(amount)),
    ],
    [/its update was stopped by the cut/, expectUpdate('cut')],
    [/its update was lost/, expectUpdate('lost')],
    [/its update came while \w was down/, expectUpdate('receiver down')],
    [/its update (?:came too late|hadn’t arrived)/, expectUpdate('late')],
    [/it was overwritten, because the last writer wins/, expectUpdate('delivered')],
    [
      /The copy lacked (?:\d+ changes\. The last was )?(\w+)’s (withdrawal|deposit):/,
      (name, noun) => {
        const earlier = extractOperations(trace).filter((other) => {
          const { entry, receipt } = findSaved(trace, other) ?? {};
          return receipt?.isApproved && Number(entry?.id) < decidedAt;
        });
        expect(earlier.map(({ node, value }) => [node, Number(value) < 0])).toContainEqual([
          name.toLowerCase(),
          noun === 'withdrawal',
        ]);
      },
    ],
    [
      new RegExp(`first asked the others, and found ${DOLLARS}\\. It`),
      (amount) => expect(seen).toBe(parseDollars(amount)),
    ],
    [
      /once (\w(?: and \w)?) had stored the result/,
      (list) => {
        const answerId = Number(messages.find(({ sent }) => sent.kind === 'answer')?.sent.id);
        const stored = messages.filter(
          ({ sent, end, fate }) =>
            sent.kind === 'stored' && fate === 'delivered' && Number(end?.id) < answerId,
        );
        expect(stored.map(({ sent }) => sent.from).sort()).toEqual(splitNames(list));
      },
    ],
    [
      /With \w+’s own trips, that took (\d+\sms)/,
      (wait) => expect((Number(op.completedAt) - op.invokedAt) / 1000).toBe(parseMs(wait)),
    ],
    ...listFailureClaims(trace, messages, (name) => name),
    [
      /It hadn’t begun to store its decision, so it could tell \w+ that nothing had happened/,
      () => expect([op.outcome, saved]).toEqual(['failed', undefined]),
    ],
    [
      /It had begun to store its decision, so it couldn’t say what had happened/,
      () =>
        expect([op.outcome, messages.some(({ sent }) => sent.kind === 'store')]).toEqual(['unknown', true]),
    ],
    [/So \w+ can’t know what happened/, () => expect(op.outcome).toBe('unknown')],
    [/In fact, it didn’t change the balance/, () => expect(saved?.receipt.isApproved).not.toBe(true)],
    // The test of every dollar shows which of these holds.
    [
      /In fact, the (?:\$60 has left|\$[56]0 is in) the account, because every later request must ask a replica that has it|In fact, a later request has dropped it, so it didn’t change the balance|So far only \w has saved it, so a later request may keep it or drop it/,
      () => expect(saved?.receipt.isApproved).toBe(true),
    ],
    [/Replica (\w)/, (node) => expect(node).toBe(home)],
  ];
}

describe('the explanations of an account', () => {
  it('say only what the raw trace shows, at once and later', () =>
    checkOutcomes(
      plays.flatMap(({ runs }) => runs),
      [],
      (run) => {
        const [operations, messages] = [extractOperations(run.trace), traceMessages(run.trace)];
        return (outcome) => {
          const op = operations.find(({ id }) => id === outcome.id);
          const claims = op ? listRequestClaims(run, op, messages) : listOverwriteClaims(run, outcome);
          // The other tests check the statuses.
          return { tags: outcome.listTags(), claims };
        };
      },
    ));
});

it('takes each outcome from its operation', () => plays.flatMap(({ runs }) => runs).forEach(checkOperations));

it('says that the timeout is crossed exactly where the delay makes a request fail', () =>
  checkLimit(account, DESIGNS, 'delay'));
