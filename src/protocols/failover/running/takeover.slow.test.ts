import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { RunSnapshot, SceneRun } from '#/engine/contracts';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  listSeeds,
  playScript,
  REPAIR,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import type { EndlessRun, KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes, playRandomly } from '#/engine/running/random-play.fixture';
import { type Design, KEPT_GAPS, type Script } from '#/engine/running/session';
import { traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, RunHistory } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { getFailovers } from '../failovers';
import { failoverSpec } from '../spec';
import type { Primary, Receipt } from '../types';
import { FIRST_LOG, type Log, type TakeoverDisk } from './roles';
import { takeover } from './takeover';
import type { TakeoverFacts } from './takeover-judge';

const DESIGNS: readonly Design[] = [
  { params: { replicasToWaitFor: 0 } },
  { params: { replicasToWaitFor: 1 } },
  { params: { replicasToWaitFor: 1, needsAllReplicas: true } },
];

/** Waits in steps so short that no outcome leaves the strip unseen. */
const play = (...script: Script) =>
  playScript(
    takeover,
    DESIGNS,
    [4, ...script, REPAIR, 8].flatMap(
      (step): Script => (typeof step === 'number' ? range(8 * step).map(() => 1 / 8) : [step]),
    ),
  );

const plays = [
  ...listSeeds(26).map((seed) => playRandomly(takeover, DESIGNS, seed)),
  // Random play seldom has several faults at once, or more lost orders than the judge explains.
  play(crash('B'), cut('A-C'), 30, crash('A'), 6),
  play(cut('A-C'), 8, crash('B'), crash('A'), 8, restart('B'), 6, crash('C'), 6),
  play(crash('A'), 1.375, restart('A'), 4),
  play(crash('C'), 4, crash('A'), crash('B'), 4, restart('C'), 6),
  play(crash('A'), 2.125, restart('A'), 4),
  play(set('loss', 80), 6, crash('A'), 6, restart('A'), crash('B'), 6),
];
const runs = plays.flatMap(({ session, runs: recorded }) =>
  recorded.map((run, row) => {
    const { view, facts } = (session.runs[row] as EndlessRun).getMoment();
    return { ...run, row, view, facts: facts as TakeoverFacts };
  }),
);
type Run = (typeof runs)[number];

const toId = ({ id }: KeptOutcome) => Number(id.split('/')[1]);

/** Rebuilds every database's whole log from the raw trace, and gives the failovers to the spec's own selector. */
function readRun({ trace }: Run) {
  const writes = trace.filter((entry) => entry.type === 'persisted');
  const wholeLogs = new Map<string, readonly number[]>([['1 0', []]]);
  const getWhole = ({ epoch, length }: Log) => wholeLogs.get(`${epoch} ${length}`) ?? [];
  const logWrites = writes.filter(({ key }) => key === 'log');
  const readLog = (node: string, event: number) => {
    const write = logWrites.findLast((other) => other.node === node && other.event <= event);
    return write ? getWhole(write.value as Log) : [];
  };
  const promotions: Entry[] = [];
  const latest: Record<string, Log> = {};
  for (const write of logWrites) {
    const [log, node] = [write.value as Log, write.node ?? ''];
    const old = latest[node];
    latest[node] = log;
    if (log.primary !== node) continue;
    const whole = [...new Set([...(old ? getWhole(old) : []), ...log.ids])];
    expect(whole).toHaveLength(log.length);
    wholeLogs.set(`${log.epoch} ${log.length}`, whole);
    if (log.epoch > (old?.epoch ?? 1)) promotions.push(write);
  }
  const effects = writes.map((write) => {
    const log = write.value as Log;
    return promotions.includes(write)
      ? { ...write, name: 'promotion', value: { epoch: log.epoch, ids: getWhole(log) } }
      : { ...write, name: write.key };
  });
  const lost = new Set<number>();
  const failovers = getFailovers({ effects } as unknown as RunHistory).map(({ node, missing }, index) => {
    const ids = missing.map(({ id }) => id).filter((id) => !lost.has(id));
    for (const id of ids) lost.add(id);
    return { node, ids, event: promotions[index]?.event ?? 0 };
  });
  const messages = traceMessages(trace);
  return {
    readLog,
    failovers,
    messages,
    lost,
    receipts: writes.filter(({ key }) => key === 'receipts'),
    choices: writes.filter(({ key }) => key === 'primary'),
    invocations: trace.filter((entry) => entry.type === 'invoked'),
    outages: trace.filter(({ type }) => type === 'crashed' || type === 'restarted'),
    placed: new Set(messages.flatMap(({ sent }) => (sent.kind === 'order' ? (sent.body as Log).ids : []))),
    getWhole,
  };
}

/** Returns what must hold for an outcome, as of the event that decided it. */
function readOutcome(run: ReturnType<typeof readRun>, outcome: KeptOutcome, row: number) {
  const event = outcome.moment.view.index;
  const id = toId(outcome);
  const isPast = (entry: Entry | undefined) => entry !== undefined && entry.event <= event;
  const messages = run.messages.filter(({ sent }) => isPast(sent));
  const list = (kind: string) => messages.filter(({ sent }) => sent.kind === kind);
  const receipts = run.receipts.filter(isPast);
  const receipt = receipts.find(({ value }) => (value as Receipt).id === id);
  const invoked = run.invocations.filter(isPast);
  const startUs = invoked[id - 1]?.at ?? 0;
  const rejectedCount = invoked.filter((_, index) => !run.placed.has(index + 1)).length;
  const waitingCount = invoked.length - rejectedCount - receipts.length;
  const failovers = run.failovers.filter((failover) => failover.event <= event);
  const loss = failovers.find(({ ids }) => ids.includes(id));
  const outages = run.outages.filter(isPast);
  const isUp = (node: string | undefined) =>
    outages.findLast((outage) => outage.node === node)?.type !== 'crashed';

  // A check ends when its primary answers, or with the shop's next timeout.
  const starts = list('probe').filter(({ sent }) => sent.to === 'A');
  const checks = starts.flatMap(({ sent }, index) => {
    const primary = (run.choices.findLast((choice) => choice.id < sent.id)?.value as Primary)?.node ?? 'A';
    const answers = list('status').filter(
      ({ end }) => end?.type === 'delivered' && end.at === sent.at + 200_000,
    );
    const own = answers.find((answer) => answer.sent.from === primary && isPast(answer.end));
    const choice = run.choices.find((other) => other.at === sent.at + 250_000 && isPast(other));
    const next = starts[index + 1]?.sent;
    const end = own?.end ?? choice ?? (next?.at === sent.at + 250_000 ? next : undefined);
    if (!end || receipts.some((other) => other.id > sent.id && other.id < end.id)) return [];
    return { primary, own, choice, end, answered: answers.map((answer) => answer.sent.from).join() };
  });
  const check = checks.findLast((other) => !loss || other.choice);
  const own = check?.own?.sent;
  /** Whether the primary had heard, since it last started, that a replica has its whole log. */
  const hasStored = list('stored').some(
    ({ sent, end }) =>
      own &&
      end?.type === 'delivered' &&
      sent.to === own.from &&
      end.id < own.id &&
      !outages.some((outage) => outage.node === own.from && outage.id > end.id && outage.id < own.id) &&
      (sent.body as Log).epoch === (own.body as Log).epoch &&
      (sent.body as Log).length === (own.body as Log).length,
  );
  const isStalled = own !== undefined && row > 0 && !hasStored && run.readLog(own.from, own.event).length > 0;
  const isCurrent = (check?.end.id ?? 0) > (receipts.at(-1)?.id ?? 0);

  const tags: string[] = [];
  if (loss) tags.push('wrong');
  else if (receipt) tags.push('right', ...(receipt.event < event ? ['protected'] : []));
  else if (run.placed.has(id)) tags.push('unknown');
  else tags.push('error', ...(isUp(own?.from) && isCurrent && isStalled ? ['stalled'] : []));

  const { entries } = outcome.explain();
  const has = (node: string, at = event) => run.readLog(node, at).includes(id);
  const saved = list('saved').find(({ end }) => end?.event === receipt?.event)?.sent;
  const describeCopy = (to: string) => {
    const epoch = (receipt?.value as Receipt)?.epoch;
    const copy = list('replicate').find(
      ({ sent }) =>
        sent.to === to && (sent.body as Log).epoch >= epoch && run.getWhole(sent.body as Log).includes(id),
    );
    if (!copy) return 'had not been sent';
    if (!entries.includes(copy.sent)) return 'not shown';
    if (!isPast(copy.end)) return 'was still on its way';
    return { lost: 'got lost', cut: 'hit the cut link', 'receiver down': `found ${to} down` }[copy.fate];
  };
  const claimOf: typeof claim = (source, holds) => claim(source.replaceAll('DB', '([ABC])'), holds);
  const claims = [
    claimOf('After a failover, the shop sent the order to DB', (node) =>
      run.choices.some(
        (choice) => choice.at >= startUs && isPast(choice) && (choice.value as Primary).node === node,
      ),
    ),
    claimOf('DB said “saved” without waiting for a replica', (node) => saved?.from === node && row === 0),
    claimOf(
      'DB said “saved” after DB had stored the order',
      (node, replica) => saved?.from === node && replica !== node && has(replica, saved.event),
    ),
    claimOf(
      'Order #ID waited ([\\d.]+ m?s)',
      (wait) => formatDuration((receipt?.at ?? 0) - startUs) === wait,
    ),
    claimOf(
      'DB answered the shop’s check, but was waiting for a replica’s “stored”',
      (node) => own?.from === node && isStalled && entries.includes(own),
    ),
    claimOf(
      'DB answered the shop’s check, so the shop sent its orders again',
      (node) => own?.from === node && list('order').some(({ sent }) => sent.event === check?.end.event),
    ),
    claimOf(
      'Only DB answered the shop’s check, and a failover needs both replicas',
      (node) => check?.answered === node && !own && !check.choice && row === 2,
    ),
    claimOf('No database answered the shop’s check', () => check?.answered === ''),
    claimOf(
      'DB didn’t answer the shop’s check, so the shop chose DB',
      (old, node) => check?.primary === old && !own && (check.choice?.value as Primary)?.node === node,
    ),
    claimOf('The shop hasn’t heard “saved” for order #ID', () => !receipt),
    claimOf(
      'The shop rejected order #ID, because (\\d) orders were waiting',
      (n) => Number(n) === waitingCount,
    ),
    claimOf(
      'Only DB answered, and it lacked saved order #ID',
      (node) => check?.answered === node && receipt && !has(node),
    ),
    claimOf(
      'The shop didn’t replace DB, so DB and DB kept the order',
      (old, a, b) => check?.primary === old && !check.choice && has(a) && has(b),
    ),
    ...['had not been sent', 'was still on its way', 'got lost', 'hit the cut link', 'found . down'].map(
      (fate) =>
        claimOf(
          `DB took over without saved order #ID, whose copy to \\1 (${fate})`,
          (node, text) => loss?.node === node && describeCopy(node) === text,
        ),
    ),
    claimOf(
      'DB had the order, but didn’t answer the shop',
      (node) => has(node) && !check?.answered.includes(node),
    ),
    claimOf('This failover lost (\\d+) orders', (count) => loss?.ids.length === Number(count)),
  ];
  const lostIds = failovers.flatMap(({ ids }) => ids);
  const savedIds = receipts.map(({ value }) => (value as Receipt).id);
  const waitingIds = range(1, invoked.length + 1).filter(
    (other) => run.placed.has(other) && !savedIds.includes(other),
  );
  const facts: Omit<TakeoverFacts, 'decided' | 'lostIds'> = {
    primary: failovers.at(-1)?.node ?? 'A',
    orders: [
      ...savedIds.map((other) => ({ id: other, state: lostIds.includes(other) ? 'lost' : 'saved' }) as const),
      ...waitingIds.slice(0, 2).map((other) => ({ id: other, state: 'waiting' }) as const),
    ].slice(-4),
    waitingCount,
    lostCount: lostIds.length,
  };
  return { tags, claims, facts, confirmedAt: receipt?.at };
}

describe('the judge of takeovers', () => {
  it('finds exactly the lost orders that the spec finds in the whole history', () => {
    for (const run of runs) {
      const { lost, failovers } = readRun(run);
      const wrong = listFinalOutcomes(run).filter(({ status }) => status === 'wrong');
      const explained = failovers.flatMap(({ ids }) => ids.slice(-20));
      expect(new Set(wrong.map(toId))).toEqual(new Set(explained));
      expect(run.facts.lostCount).toBe(lost.size);
      expect(run.facts.waitingCount).toBeLessThanOrEqual(3);
      if (run.row === 2) expect(lost.size).toBe(0);
    }
  });

  it('agrees with the spec’s liveness after the repair: only lost orders are unavailable, and no order stays open', () => {
    for (const run of runs) {
      const { readLog, receipts, placed, lost, invocations } = readRun(run);
      const confirmed = new Set(receipts.map(({ value }) => (value as Receipt).id));
      const snapshot = {
        effects: receipts.map((write) => ({ ...write, name: write.key })),
        requests: [...placed].map((id) => ({
          id,
          outcome: confirmed.has(id) ? 'ok' : 'open',
          startedAt: invocations[id - 1]?.at,
        })),
        view: {
          ...run.view,
          nodes: run.view.nodes.map((node) => ({
            ...node,
            durable: { ...node.durable, log: readLog(node.id, Infinity).map((id) => ({ id })) },
          })),
        },
        // The last orders are still under way.
        repairedAt: run.view.at - 4 * takeover.gapUs,
        counts: { total: placed.size, failed: 0, unanswered: 0 },
        unstarted: 0,
        faults: [],
        outages: [],
        hasEnded: true,
        getName: String,
      };
      const facts = failoverSpec.measure(snapshot as unknown as RunSnapshot) as Record<
        'unavailableOrders' | 'waitingOrders',
        { id: number }[]
      >;
      expect(new Set(facts.unavailableOrders.map(({ id }) => id))).toEqual(lost);
      expect(facts.waitingOrders).toEqual([]);
      const outcomes = listFinalOutcomes(run);
      const listIds = (status: string) => outcomes.filter((other) => other.status === status).map(toId);
      // An order that has left the strip gets no new outcome.
      const confirmedOnStrip = receipts.flatMap(({ at, value }) => {
        const { id } = value as Receipt;
        return at - Number(invocations[id - 1]?.at) < (KEPT_GAPS - 1) * takeover.gapUs ? id : [];
      });
      expect(listIds('unknown').filter((id) => confirmedOnStrip.includes(id))).toEqual([]);
      // The spec's “customers can order” counts the orders that were never placed.
      expect(listIds('error')).toEqual(range(1, invocations.length + 1).filter((id) => !placed.has(id)));
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['stalled', 'protected'], (run) => {
      const history = readRun(run);
      return (outcome) => {
        const { tags, claims, facts, confirmedAt } = readOutcome(history, outcome, run.row);
        const { decided: _, lostIds, ...shown } = outcome.moment.facts as TakeoverFacts;
        expect(lostIds.filter((id) => !history.lost.has(id))).toEqual([]);
        expect(shown).toEqual(facts);
        if (outcome.node) expect(outcome.endUs).toBe(confirmedAt ?? outcome.moment.view.at);
        for (const database of getRoleNodes(outcome.moment.view, 'database')) {
          const log = getNodeDisk<TakeoverDisk>(database).log ?? FIRST_LOG;
          const listShown = (ids: readonly number[]) => facts.orders.filter(({ id }) => ids.includes(id));
          expect(listShown(log.ids)).toEqual(listShown(history.getWhole(log)));
        }
        return { tags, claims, normalize: (text) => text.replaceAll(`#${toId(outcome)}`, '#ID') };
      };
    });
  });
});

/** Reads the orders off an outcome's stage: the table's cells, and the line below the shop's row. */
function readStage({ moment: { facts, view } }: KeptOutcome) {
  const marks = takeover.scene.draw(
    facts as TakeoverFacts,
    { view, at: () => [0, 0] } as unknown as SceneRun,
  );
  const line = marks
    .flatMap((mark) => (mark.type === 'text' ? mark.text : []))
    .find((text) => text.includes('#'));
  const [, count, first, last = first, state] = line?.match(/^(?:(\d+) of )?#(\d+)(?:–(\d+))? (\w+)$/) ?? [];
  const ids = range(Number(first), Number(last) + 1);
  const cells = marks.flatMap((mark) => (mark.type === 'token' ? (mark.alt ?? []) : []));
  return { cells, ids, state, count: Number(count ?? ids.length) };
}

it('shows each outcome’s order on the stage of its moment, and names no order in a false state', () => {
  const states = { right: 'saved', unknown: 'waiting', error: 'rejected', wrong: 'lost', unsynced: '' };
  const named = new Set<string | undefined>();
  for (const run of runs) {
    const { receipts, placed, failovers } = readRun(run);
    for (const outcome of run.outcomes.keys()) {
      const isPast = ({ event }: { event: number }) => event <= outcome.moment.view.index;
      const getState = (id: number) => {
        if (!placed.has(id)) return 'rejected';
        if (failovers.some((failover) => isPast(failover) && failover.ids.includes(id))) return 'lost';
        return receipts.some((write) => isPast(write) && (write.value as Receipt).id === id)
          ? 'saved'
          : 'waiting';
      };
      const { cells, ids, state, count } = readStage(outcome);
      const id = toId(outcome);
      const { text } = outcome.explain();
      expect(ids.filter((other) => getState(other) === state).length, text).toBeGreaterThanOrEqual(count);
      if (!cells.includes(`Order ${id}: ${states[outcome.status]}`)) {
        expect([state, ids.includes(id)], text).toEqual([states[outcome.status], true]);
        named.add(state);
      }
      const holders = text.match(/so (.) and (.) kept the order/)?.slice(1);
      if (holders)
        expect(cells.filter((cell) => cell.endsWith(`has order ${id}`)).map(([node]) => node)).toEqual(
          holders,
        );
    }
  }
  expect([...named].sort()).toEqual(['lost', 'rejected', 'saved', 'waiting']);
});

it('still names a lost order after it has left the table', () => {
  const [outcome] = play(crash('A'), 12).runs.map((run) => listFinalOutcomes(run).at(-1));
  expect(readStage(outcome as KeptOutcome).state).toBe('lost');
});

it('rejects no order at the longest copy delay, even if only C stores the copies', () => {
  const { runs: recorded } = play(set('lag', 1000), crash('B'), 20);
  expect(recorded.flatMap(listFinalOutcomes).map(({ status }) => status)).not.toContain('error');
});
