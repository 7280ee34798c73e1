import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { getEffects } from '#/engine/contracts/spec';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { Script } from '#/engine/running/session';
import { parseMs, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { renameSpec } from '../../spec';
import type { LedgerEntry, PlainOrder } from '../../types';
import { rollout as system } from './rollout';
import type { RolloutFacts } from './rollout-judge';

const DESIGNS = ['switch', 'expand', 'count', 'check versions'].map((plan) => ({ params: { plan } }));
const RESTORE = { type: 'act', action: 'restore' } as const;

// Random play seldom waits until the old name is gone.
const runs = playRuns(system, DESIGNS, 20, [
  [6, set('updated', 4), 12, RESTORE, 12],
  [6, set('updated', 5), 8, set('updated', 3), 6, RESTORE, 12],
  [6, set('updated', 3), cut('phone5-kitchen'), 12, crash('kitchen'), 6, REPAIR, 12],
]);

/** Returns the latest command before an entry that sets a parameter, with its value. */
function findSetting(trace: readonly Entry[], param: string, beforeId: number) {
  const settings = trace.flatMap((entry) =>
    entry.type === 'command' && entry.command.verb === 'set' && entry.command.param === param
      ? { id: entry.id, value: Number(entry.command.value) }
      : [],
  );
  return settings.findLast(({ id }) => id < beforeId) ?? { id: -1, value: 0 };
}

/** Works out what Sam reads from his plan, the learner's commands and the removals, and not from what he notes. */
function createOracle(trace: readonly Entry[], plan: unknown) {
  const orders = traceMessages(trace).filter(({ sent }) => sent.kind === 'order');
  const countUpdated = (id: number) => findSetting(trace, 'updatedCount', id).value;
  const removals = trace.filter(
    (entry) =>
      plan !== 'switch' &&
      entry.type === 'persisted' &&
      entry.key === 'reads' &&
      !(entry.value as { address: boolean }).address,
  );
  const oldArrivals = orders.flatMap(({ sent, end, fate }) =>
    fate === 'delivered' && end && 'address' in (sent.body as PlainOrder) ? end : [],
  );
  const getSilenceUs = ({ id, at }: Entry) =>
    Math.min(...oldArrivals.filter((end) => end.id < id).map((end) => at - end.at));
  for (const removal of removals) {
    expect(plan).not.toBe('expand');
    expect(getSilenceUs(removal)).toBeGreaterThanOrEqual(4_500_000);
    if (plan === 'check versions') expect(countUpdated(removal.id)).toBe(5);
  }

  return (op: string) => {
    const { sent, end, fate } =
      orders.find(({ sent }) => `${sent.from}/${(sent.body as PlainOrder).orderNumber}` === op) ??
      expect.unreachable();
    const endId = Number(end?.id);
    const number = Number(sent.from.at(-1));
    const field = number <= countUpdated(sent.id) ? 'deliverTo' : 'address';
    expect(sent.body).toHaveProperty(field);
    const restoreId = findSetting(trace, 'restoreCount', endId).id;
    const removal = removals.findLast(({ id }) => restoreId < id && id < endId);
    let reads = removal ? ['deliverTo'] : ['address', 'deliverTo'];
    if (plan === 'switch') reads = [countUpdated(endId) >= 3 ? 'deliverTo' : 'address'];
    const isBaked = fate === 'delivered';
    const isRead = isBaked && reads.includes(field);
    const isLost = isBaked && !isRead;
    const wentBack = removal && removal.id < sent.id && number <= countUpdated(removal.id);
    const isConfirmed = trace.some(
      (entry) => entry.type === 'sent' && entry.kind === 'confirmation' && entry.event === end?.event,
    );
    const tags = {
      right: isRead,
      wrong: isLost,
      error: !isBaked,
      'old-name': isRead && field === 'address',
      contracted: isRead && removal,
      'too-early': isLost && removal && !wentBack,
      'rolled-back': isLost && wentBack,
    };
    const isSender = (phone: string) => Number(phone) === number;
    const claims = [
      claim(
        'Phone (\\d)’s order (hit the cut link|found Sam down), so no pizza was baked',
        (phone, how) => isSender(phone) && fate === (how === 'found Sam down' ? 'receiver down' : 'cut'),
      ),
      claim('Phone (\\d) wrote “(\\w+)”', (phone, name) => isSender(phone) && name === field),
      claim('and Sam read both names', () => isRead && reads.length === 2),
      claim('and Sam read only “(\\w+)”', (name) => isRead && reads.join() === name),
      claim('but Sam read only “(\\w+)”', (name) => isLost && reads.join() === name),
      claim(
        'but Sam had removed that name after ([\\d.]+\\ss) without it',
        (wait) => field === 'address' && removal && getSilenceUs(removal) >= 1000 * parseMs(wait),
      ),
      claim(
        'Phone (\\d) went back to “address” after Sam had removed that name',
        (phone) => isSender(phone) && field === 'address' && wentBack,
      ),
      claim('He confirmed a pizza without an address', () => isLost && isConfirmed),
    ];
    return { tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])), claims };
  };
}

describe('the judge of a rollout', () => {
  it('finds exactly the pizzas with and without an address that the whole history has', () => {
    for (const run of runs) {
      const pizzas = getEffects<LedgerEntry>(replayRun(system, renameSpec, run), 'ledger').filter(
        ({ value }) => 'to' in value,
      );
      const outcomes = listFinalOutcomes(run).filter(({ status }) => status !== 'error');
      expect(outcomes.map(({ id, status }) => [id, status])).toEqual(
        pizzas.map(({ value }) => [`${value.from}/${value.orderNumber}`, value.to ? 'right' : 'wrong']),
      );
      for (const [index, { moment }] of outcomes.entries())
        expect((moment.facts as RolloutFacts).pizzas).toEqual(
          pizzas.slice(Math.max(0, index - 4), index + 1).map(({ value }) => value.to !== null),
        );
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags and sentences', () => {
    const rareTags = ['error', 'old-name', 'contracted', 'too-early', 'rolled-back'];
    checkOutcomes(runs, rareTags, ({ trace, params }) => {
      const readOrder = createOracle(trace, params.plan);
      return ({ id }) => readOrder(id);
    });
  });
});

it('loses no address with a check of versions, unless a phone goes back', () => {
  const faults: readonly Script[] = [
    [set('delay', 2300), set('updated', 5)],
    [set('delay', 2300), crash('kitchen'), 6, set('updated', 5), restart('kitchen')],
    [cut('phone5-kitchen'), 12, REPAIR, 6, set('updated', 5)],
  ];
  for (const fault of faults)
    for (const gaps of range(6, 11, 0.5)) {
      const { session } = playScript(system, DESIGNS.slice(-1), [set('updated', 4), gaps, ...fault, 12]);
      expect(session.runs[0]?.wrongCount).toBe(0);
      expect(session.runs[0]?.outcomes.at(-1)?.listTags()).toContain('contracted');
    }
});
