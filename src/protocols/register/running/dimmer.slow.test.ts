import { describe, expect, it } from 'vitest';
import { checkLinearizable } from '#/engine/checkers/linearizable/check-linearizable';
import {
  checkOutcomes,
  crash,
  cut,
  playRuns,
  playScript,
  REPAIR,
  restart,
} from '#/engine/running/conformance.fixture';
import type { Script } from '#/engine/running/session';
import {
  type Claim,
  checkLimit,
  checkOperations,
  listOfCall,
  parseMs,
  type TracedMessage,
  traceMessages,
} from '#/engine/running/trace-oracle.fixture';
import { type Entry, extractOperations, type OperationRecord } from '#/engine/sim';
import { ms } from '#/engine/units';
import { readCell } from '../cell';
import type { RegisterMessages } from '../types';
import { DIMMER_DESIGNS, dimmer } from './dimmer';
import { listFailureClaims, readCopy } from './trace-oracle.fixture';

const DESIGNS = Object.values(DIMMER_DESIGNS).map((params) => ({ params }));

/** Turns waits in milliseconds into gaps. */
const toGaps = (...steps: Script): Script =>
  steps.map((step) => (typeof step === 'number' ? (step * ms) / dimmer.gapUs : step));

/** Both servers save 1, unread and without “done”. Then Carol reads 2, Bob reads 1, and Carol reads 2 again. */
const LATE_WRITE = toGaps(
  30,
  crash('A'),
  40,
  crash('B'),
  cut('A-B'),
  200,
  restart('A'),
  restart('B'),
  520,
  crash('A'),
  50,
  restart('A'),
  1000,
);
const LONG_CUT = toGaps(500, cut('A-B'), 8000, crash('A'), 8000, REPAIR, 1000);
const allRuns = playRuns(dimmer, DESIGNS, 48, [LATE_WRITE, LONG_CUT]);

const isAnsweredRead = ({ f, outcome }: OperationRecord) => f === 'read' && outcome === 'ok';
const getValue = ({ f, value, observation }: OperationRecord) =>
  Number(f === 'write' ? value : observation?.value);

function isLinearizable(history: readonly OperationRecord[]): boolean {
  const values = new Set(history.filter(isAnsweredRead).map(getValue));
  const operations = history
    // A write that has no end and no reader fits after everything else, and only slows the search.
    .filter((op) => op.outcome === 'ok' || (op.f === 'write' && values.has(getValue(op))))
    .map((op) => ({
      process: op.id,
      type: op.f,
      value: getValue(op),
      start: op.invokedEntry,
      end: op.outcome === 'ok' ? op.completedEntry : null,
      outcome: op.outcome === 'ok' ? ('ok' as const) : ('unknown' as const),
    }));
  const { verdict } = checkLinearizable({ name: '', initial: 0, operations }, 'register');
  expect(['ok', 'violated']).toContain(verdict);
  return verdict === 'ok';
}

describe('the judge of the dimmer', () => {
  it('calls a read wrong exactly if the checker rejects it together with the reads allowed before it', () => {
    let wrongCount = 0;
    for (const { trace, outcomes } of allRuns) {
      const history = extractOperations(trace);
      const wrongIds = [...outcomes.keys()].flatMap(({ id, status }) => (status === 'wrong' ? id : []));
      const allowed = history.filter(({ id }) => !wrongIds.includes(id));
      expect(isLinearizable(history)).toBe(wrongIds.length === 0);
      expect(isLinearizable(allowed)).toBe(true);
      for (const read of history.filter(({ id }) => wrongIds.includes(id))) {
        const before = allowed.filter(
          ({ f, completedEntry }) => f === 'write' || Number(completedEntry) < Number(read.completedEntry),
        );
        expect(isLinearizable([...before, read])).toBe(false);
        wrongCount++;
      }
    }
    expect(wrongCount).toBeGreaterThan(allRuns.length / DESIGNS.length);
  });

  it('finds no wrong read if B forwards', () => {
    for (const { outcomes } of allRuns.filter(({ row }) => row === 2))
      expect([...outcomes.keys()].map(({ status }) => status)).not.toContain('wrong');
  });

  it('lets a write without “done” take effect after a later write, but only once', () => {
    const { trace = [], outcomes = [] } = playScript(dimmer, DESIGNS, LATE_WRITE).runs[1] ?? {};
    const statuses = new Map([...outcomes].map(([{ id, status }]) => [id, status]));
    const reads = extractOperations(trace).filter(isAnsweredRead).slice(0, 3);
    expect(reads.map((read) => `${getValue(read)} ${statuses.get(read.id)}`)).toEqual([
      '2 right',
      '1 right',
      '2 wrong',
    ]);
  });

  it('takes each outcome from its operation', () => allRuns.forEach(checkOperations));
});

interface Evidence {
  readonly trace: readonly Entry[];
  readonly history: readonly OperationRecord[];
  readonly messages: readonly TracedMessage[];
}

function listClaims({ trace, history, messages }: Evidence, op: OperationRecord, status: string): Claim[] {
  const own = listOfCall(messages, op.id);
  const [endId, arrivalId] = [Number(op.completedEntry), Number(own[0]?.end?.id)];
  const getCopy = (server: string, before: number) => Number(readCopy(trace, server, before, 0));
  const findWrite = (value: string) => history.find((other) => other.f === 'write' && other.value === +value);
  const listEnded = (value: string, before: number) =>
    history.filter(
      (other) =>
        other.outcome === 'ok' && getValue(other) === +value && Number(other.completedEntry) < before,
    );
  const findUpdate = (value: string) =>
    messages.find(
      ({ sent }) =>
        ['replicate', 'store'].includes(sent.kind) &&
        readCell((sent.body as RegisterMessages['store']).cell) === +value,
    );
  const expectUpdate = (fate: string) => (value: string) => expect(findUpdate(value)?.fate).toBe(fate);
  const hasSent = (kind: string) => own.some(({ sent }) => sent.kind === kind);
  const isSaved = () => own[0]?.fate === 'delivered' && getCopy('A', endId) === op.value;
  return [
    [
      /although (\w+) had (read|heard “done” for) (\d+) before (\w+) asked/,
      (name, verb, value, reader) => {
        expect(reader.toLowerCase()).toBe(op.node);
        expect(listEnded(value, op.invokedEntry).map(({ node, f }) => [node, f])).toContainEqual([
          name.toLowerCase(),
          verb === 'read' ? 'read' : 'write',
        ]);
      },
    ],
    [
      /although Alice had heard “done” for (\d+) before that answer arrived\. That is allowed: \w+ asked before the “done”, so the read can come first/,
      (value) => {
        expect([status, findWrite(value)?.outcome, +value > getValue(op)]).toEqual(['right', 'ok', true]);
        expect(findWrite(value)?.completedEntry).toBeGreaterThan(op.invokedEntry);
        expect(findWrite(value)?.completedEntry).toBeLessThan(endId);
      },
    ],
    [
      /although A had saved (\d+) before that answer arrived\. That is allowed: when \w+ asked, no “done” and no read had shown \1/,
      (value) => {
        expect([status, getCopy('A', endId), +value > getValue(op)]).toEqual(['right', +value, true]);
        expect(listEnded(value, op.invokedEntry)).toEqual([]);
      },
    ],
    [
      /That is allowed: the write of (\d+) had no “done”, so it may take effect even after \d+/,
      (value) =>
        expect([status, +value, findWrite(value)?.outcome]).toEqual(['right', getValue(op), 'unknown']),
    ],
    [
      /The write of (\d+) had no “done”, and the earlier reads fit only if it took effect after (\d+)\. No single lamp could then return to \2/,
      (late, value) => {
        expect([status, +value, findWrite(late)?.outcome]).toEqual(['wrong', getValue(op), 'unknown']);
        const lastStart = Math.max(...listEnded(late, endId).map(({ invokedEntry }) => invokedEntry));
        expect(listEnded(value, lastStart)).not.toEqual([]);
      },
    ],
    [/No single lamp could do that/, () => expect(status).toBe('wrong')],
    [
      /(\w+) read (the newest value, )?(\d+)/,
      (name, newest, value) => {
        expect([name.toLowerCase(), +value]).toEqual([op.node, getValue(op)]);
        if (newest) expect([status, getCopy('A', endId)]).toEqual(['right', +value]);
      },
    ],
    [
      /Server (A|B) answered from its own copy/,
      (server) =>
        expect([own[0]?.sent.to, own.length, getCopy(server, arrivalId)]).toEqual([server, 2, getValue(op)]),
    ],
    [/Server B forwarded the read to A/, () => expect(hasSent('forward')).toBe(true)],
    [/update (\d+) was stopped by the cut/, expectUpdate('cut')],
    [/update (\d+) was lost/, expectUpdate('lost')],
    [/update (\d+) came while B was down/, expectUpdate('receiver down')],
    [
      /update (\d+) (?:came too late|hadn’t arrived)/,
      (value) => expect(findUpdate(value)?.end?.id ?? Infinity).toBeGreaterThan(arrivalId),
    ],
    // A server that has restarted may still relay an answer, after its client has timed out.
    [
      /Server (A|B) crashed before it could answer/,
      (server) =>
        expect(
          trace.some(
            ({ type, node, id }) => type === 'crashed' && node === server && id > arrivalId && id < endId,
          ),
        ).toBe(true),
    ],
    ...listFailureClaims(trace, own, String).filter(([{ source }]) => !source.includes('crashed')),
    [/So (\w+) got no value/, (name) => expect([name.toLowerCase(), status]).toEqual([op.node, 'error'])],
    [
      /When the read arrived, B’s (\d+) was up to date, but B couldn’t know that/,
      (value) => expect([getCopy('A', arrivalId), getCopy('B', arrivalId)]).toEqual([+value, +value]),
    ],
    [
      /When the read arrived, B had only (\d+), and A had (\d+)/,
      (b, a) => expect([getCopy('A', arrivalId), getCopy('B', arrivalId), +a > +b]).toEqual([+a, +b, true]),
    ],
    [/So Alice can’t know what happened/, () => expect(op.outcome).toBe('unknown')],
    [/In fact, nothing was saved/, () => expect(isSaved()).toBe(false)],
    [
      /(?:In fact,|Server) A saved (\d+)(?:, so reads may return it)?/,
      (value) => expect([+value, isSaved()]).toEqual([op.value, true]),
    ],
    [/didn’t wait for B/, () => expect(own[1]?.sent.at).toBe(own[0]?.end?.at)],
    [
      /waited until B had saved it too/,
      () => expect(getCopy('B', Number(own.at(-1)?.sent.id))).toBe(op.value),
    ],
    [
      /(?:So Alice heard “done” )?after (\d+\sms)/,
      (wait) => expect((Number(op.completedAt) - op.invokedAt) / ms).toBe(parseMs(wait)),
    ],
  ];
}

describe('the explanations of the dimmer', () => {
  it('say only what the raw trace shows, at once and later, and show what a goal asks for', () =>
    checkOutcomes(allRuns, [], ({ trace, outcomes }) => {
      const evidence = { trace, history: extractOperations(trace), messages: traceMessages(trace) };
      return (outcome) => {
        const op = evidence.history.find(({ id }) => id === outcome.id) as OperationRecord;
        const firstText = outcomes.get(outcome) ?? '';
        const tags = outcome.listTags();
        const [, missed] = /had read (\d+) before .* could do that/.exec(firstText) ?? [];
        expect(tags.includes('back despite done')).toBe(
          evidence.history.some((other) => other.value === Number(missed) && other.outcome === 'ok'),
        );
        expect(tags.includes('overtaken')).toBe(firstText.includes('asked before the “done”'));
        expect(tags.includes('needless error')).toBe(firstText.includes('was up to date'));
        return { tags, claims: listClaims(evidence, op, outcome.status) };
      };
    }));
});

it('says that the timeout is crossed exactly where the delay makes a request fail', () =>
  checkLimit(dimmer, DESIGNS, 'delay'));
