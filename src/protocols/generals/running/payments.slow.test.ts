import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { RunSnapshot } from '#/engine/contracts';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  playRuns,
  playScript,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { splitNames, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, EntryOf } from '#/engine/sim';
import { isHonest } from '../honesty';
import type { Order } from '../roles';
import { paymentSpec } from '../spec';
import { payments as system } from './payments';
import type { PaymentFacts } from './payments-judge';

const DESIGNS = [
  { params: {} },
  { params: { tieBreak: 'don’t pay' } },
  { params: { hasFourthServer: true } },
  { params: { signed: true } },
];
const TAGS = ['right', 'unsynced', 'wrong', 'split', 'refused', 'overruled', 'paid', 'paid-anyway'];

// Random play seldom has these: a new liar or a restart within an order, no server left, and a lie with late reports.
const runs = playRuns(system, DESIGNS, 24, [
  [set('liar', 1), 1.1, set('liar', 2), 2, set('liar', 0), 1, set('liar', 2), 2],
  [1.1, crash('B'), restart('B'), 2, crash('B'), crash('C'), 2, restart('C'), 2],
  [set('liar', 1), set('delay', 120), 3, set('liar', 2), cut('A-C'), 3],
]);

const isWithin = (startUs: number) => (item: { at: number }) =>
  startUs <= item.at && item.at < startUs + system.gapUs;

/** Cuts one order out of a history, as if it were the lesson's single run. Its effects say who lied. */
function selectOrder(whole: RunSnapshot, startUs: number): RunSnapshot {
  const params = { ...whole.view.params, commanderLies: 'nobody', lieutenantLies: 'nobody' };
  return {
    ...whole,
    view: { ...whole.view, params },
    effects: whole.effects.filter(isWithin(startUs)),
    requests: whole.requests.filter(({ startedAt }) => startedAt === startUs),
    outages: [],
  };
}

/** Rebuilds an order from its entries. The spec says who is honest, and which promise is broken. */
function readOrder(own: readonly Entry[], snapshot: RunSnapshot) {
  const facts = paymentSpec.measure(snapshot);
  const [isSplit, isDisobeyed] = ['honest servers agree', 'an honest order is followed'].map((name) =>
    Boolean(paymentSpec.safety?.[name]?.findViolation(facts, true)),
  );
  const isWrong = isSplit || isDisobeyed;
  const intent = own.find((entry) => entry.type === 'invoked')?.value === 'pay';
  const servers = snapshot.view.params.hasFourthServer ? ['B', 'C', 'D'] : ['B', 'C'];
  const decisions = own.flatMap((entry) => (entry.type === 'persisted' && entry.key === 'pays' ? entry : []));
  const findDecision = (id: string) => decisions.find(({ node }) => node === id);
  const honest = decisions
    .flatMap(({ node }) => (node && isHonest(snapshot, node) ? String(node) : []))
    .sort();
  const listWith = (pays: boolean) => honest.filter((id) => findDecision(id)?.value === pays);
  const down = servers.filter((id) => !findDecision(id));
  const messages = traceMessages(own);
  const find = (from: string, to: string) =>
    messages.find(({ sent }) => sent.from === from && sent.to === to);
  const getSent = (from: string, to: string) => find(from, to)?.sent.body as Order | undefined;
  const listSenders = (id: string) => ['A', ...servers.filter((other) => other !== id)];
  const hasArrived = (from: string, to: string) =>
    find(from, to)?.fate === 'delivered' && Number(find(from, to)?.end?.id) < Number(findDecision(to)?.id);

  function checkVersion(text: string, from: string, to: string): void {
    const [, mark, word, reason, sender] =
      /^(?:(?:a (forged|signed) )?“(.+)”|nothing) (?:from|via) (?=.(?: \((.+)\))?$)(.)/.exec(text) ?? [];
    expect([sender, hasArrived(from, to)]).toEqual([from, word !== undefined]);
    const { pays, signature } = getSent(from, to) ?? {};
    if (word) expect([pays, signature]).toEqual([word === 'pay', mark?.replace('signed', 'real') ?? 'none']);
    else if (reason === 'not sent') expect(find(from, to)).toBeUndefined();
    else if (reason === 'cut link') expect(find(from, to)?.fate).toBe('cut');
    else {
      expect(reason).toBe('too late');
      expect(find(from, to)?.end?.at ?? Infinity).toBeGreaterThan(Number(findDecision(to)?.at));
    }
  }

  let witness = '';
  const claims = [
    claim('[Ss]erver (.) lied to (.), and', (from, to) => {
      const truth = from === 'A' ? intent : getSent('A', from)?.pays;
      return getSent(from, to)?.pays === !truth && find(from, to)?.fate === 'delivered';
    }),
    claim('(.) had (.+), so it (paid|didn’t pay)', (id, versions, action) => {
      witness = id;
      const texts = splitNames(versions);
      for (const [index, from] of listSenders(id).entries()) checkVersion(String(texts[index]), from, id);
      return texts.length === servers.length && listWith(action === 'paid').includes(id);
    }),
    claim(
      'But (.+) (paid|didn’t pay)',
      (names, action) =>
        isSplit &&
        !names.includes(witness) &&
        splitNames(names).join() === listWith(action === 'paid').join(),
    ),
    claim('No honest server obeyed A’s honest order', () => isDisobeyed && listWith(intent).length === 0),
    claim('A crash kept (.+) from deciding', (names) => splitNames(names).join() === down.join()),
    claim(
      '([BCD](?: and [BCD])?) did the same',
      (names) => !isSplit && [witness, ...splitNames(names)].sort().join() === honest.join(),
    ),
  ];
  const isPaid = honest.length > 0 && listWith(false).length === 0;
  const tags = {
    right: !isWrong && down.length === 0,
    unsynced: !isWrong && down.length > 0,
    wrong: isWrong,
    split: isSplit,
    refused: isDisobeyed && !isSplit,
    overruled: honest.some((id) => hasArrived('A', id) && getSent('A', id)?.pays !== findDecision(id)?.value),
    paid: isPaid,
    'paid-anyway': isPaid && honest.some((id) => listSenders(id).some((from) => !hasArrived(from, id))),
  };
  return { claims, down, tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])) };
}

/** Whether a server was down at some moment between two times. */
function wasDown(trace: readonly Entry[], id: string, fromUs: number, toUs: number): boolean {
  const faults = trace.filter(
    ({ type, node }) => node === id && (type === 'crashed' || type === 'restarted'),
  );
  return (
    faults.findLast(({ at }) => at < fromUs)?.type === 'crashed' ||
    faults.some(({ at }) => fromUs <= at && at <= toUs)
  );
}

describe('the judge of A’s orders', () => {
  it('says only what the spec and the raw trace show, in its outcomes, tags, gauges and sentences', () => {
    checkOutcomes(runs, TAGS, (run) => {
      const whole = replayRun(system, paymentSpec, run);
      const seenTags: string[] = [];
      return ({ startUs, endUs, moment }) => {
        const { claims, tags, down } = readOrder(
          run.trace.filter(isWithin(startUs)),
          selectOrder(whole, startUs),
        );
        for (const id of down) expect(wasDown(run.trace, id, startUs, endUs)).toBe(true);
        seenTags.push(...tags);
        for (const [id, gauge] of Object.entries(system.gauges))
          expect(gauge.read(moment.facts as PaymentFacts, 0).value).toBe(
            seenTags.filter((tag) => tag === id).length,
          );
        return { claims, tags };
      };
    });
  });

  it('judges every order, and no message outlives its order', () => {
    for (const run of runs) {
      const orders = run.trace.filter((entry): entry is EntryOf<'invoked'> => entry.type === 'invoked');
      const ended = orders.filter(({ at }) => at + system.gapUs <= run.nowUs);
      const judged = listFinalOutcomes(run).map(({ id, startUs }) => [id, startUs]);
      expect(judged.slice(0, ended.length)).toEqual(ended.map(({ op, at }) => [op, at]));
      for (const { at } of ended)
        expect(traceMessages(run.trace.filter(isWithin(at))).filter(({ end }) => !end)).toEqual([]);
    }
  });
});

it('leaves D out of the designs with three servers', () => {
  for (const { trace, params } of runs)
    expect(traceMessages(trace).some(({ sent }) => sent.from === 'D' || sent.to === 'D')).toBe(
      params.hasFourthServer === true,
    );
});

it('survives either liar with four servers or signatures, exactly while the reports meet their deadline', () => {
  for (const delay of range(20, 121, 25)) {
    const script = [set('delay', delay), 3, set('liar', 1), 3, set('liar', 2), 3];
    const { session, runs: recorded } = playScript(system, DESIGNS, script);
    const { isCrossed } = system.sliders.delay?.describeLimit?.(session.settings.values) ?? {};
    const isHarmed = recorded.map((run) => listFinalOutcomes(run).some(({ status }) => status === 'wrong'));
    expect(isHarmed).toEqual([true, true, isCrossed, isCrossed]);
  }
});
