import { range } from 'd3-array';
import { expect, it } from 'vitest';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  heal,
  type PlayedRun,
  playRuns,
  playScript,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { checkLimit, traceMessages } from '#/engine/running/trace-oracle.fixture';
import { getOrderHistories, getRecorded } from '../../order-outcomes';
import { ROUTER_PUBLIC_KEY } from '../../scenarios/network-is-secure';
import { attackSpec } from '../../spec';
import { computeMac, getPrivateKey, getSharedKey, verifySignature } from '../../toy-cipher';
import type { Certificate, SecureOrder } from '../../types';
import type { CafeFacts } from './cafe-judge';
import { cafeOrders as system } from './cafe-orders';

const DESIGNS = range(4).map((count) => ({
  params: { encrypts: count > 0, usesMac: count > 1, checksCertificate: count > 2 },
}));
const FATES: Record<string, string> = { 'hit the cut link': 'cut', 'found Sam down': 'receiver down' };
const GAUGES = Object.keys(system.gauges);

// Random play seldom has these: a fault at each hop of an order, and orders that overtake a held one.
const runs = playRuns(system, DESIGNS, 16, [
  [set('flip', 100), 9, set('fake', 50), set('hold', 300), 6, set('hold', 600), 4.125, set('hold', 0), 3],
  ...[0, 100].map((fake) => [
    set('fake', fake),
    ...range(9).flatMap(() => [crash('kitchen'), 1 / 16, restart('kitchen'), 1]),
    ...range(16).flatMap(() => [cut('phone-router'), 1 / 16, heal('phone-router'), 1]),
    3,
  ]),
]);

/** Rebuilds each order from the lesson's history and the raw trace. */
function createOracle(run: PlayedRun) {
  const { trace, params } = run;
  const snapshot = replayRun(system, attackSpec, run);
  const histories = getOrderHistories(snapshot);
  const messages = traceMessages(trace);
  return (startUs: number) => {
    const order = histories.find(({ placedAt }) => placedAt === startUs);
    if (!order) throw new Error(`No order began at ${startUs}.`);
    const own = messages.filter(
      ({ sent }) =>
        (sent.body as SecureOrder).orderNumber === order.orderNumber &&
        sent.at >= startUs &&
        sent.at < startUs + 2 * system.gapUs,
    );
    const find = (kind: string, from: string) =>
      own.find(({ sent }) => sent.kind === kind && sent.from === from);
    const [written, passed] = [find('order', 'phone'), find('order', 'router')];
    const [before, after] = [written, passed].map((one) => one?.sent.body as SecureOrder | undefined);
    const offer = find('certificate', 'router')?.sent.body as Certificate | undefined;
    const hello = find('hello', 'router');
    const samKey = getSharedKey(getPrivateKey('kitchen'), Number((hello?.sent.body as Certificate)?.key));
    const isMacValid = after && after.mac === computeMac(after.bytes, samKey);
    const isRead = getRecorded(snapshot, 'card read').some(({ event }) => event === passed?.sent.event);
    const isDiscarded = getRecorded(snapshot, 'order discarded').some(
      ({ event }) => event === passed?.end?.event,
    );
    const [entry] = order.entries;
    const [change] = order.changes;
    const pizzas = entry?.value.amount ?? 0;
    const shown = change?.value.status;
    const isLate = Number(entry?.at) > Number(change?.at);
    const heldUs = Number(passed?.sent.at) - Number(written?.end?.at);
    const last = own.at(-1);
    const mask = Number(before?.bytes[9]) ^ Number(after?.bytes[9]);
    const claims = [
      claim(
        'The router passed the order on unchanged',
        () => after && JSON.stringify(before) === JSON.stringify(after) && heldUs === 0,
      ),
      claim('(?:The router )?faked Sam’s key', () => offer?.key === ROUTER_PUBLIC_KEY),
      claim('(?:The router |and )?read the card number', () => isRead),
      claim(
        '(?:and )?wrote a new order( with a valid MAC)?',
        (mac) => mask > 0 && isRead && isMacValid === Boolean(mac),
      ),
      claim(
        '(?:The router |and )?flipped bit (\\d) of the (encrypted )?amount',
        (bit, encrypted) => mask === 256 >> Number(bit) && Boolean(encrypted) === params.encrypts,
      ),
      claim('(?:The router |and )?held the order for (\\d+) ms', (held) => heldUs === 1000 * Number(held)),
      claim(
        'The signature didn’t fit that key, so the phone never sent the order',
        () => offer && !verifySignature(offer.key, offer.signature) && !written,
      ),
      claim(
        'Sam’s crash had erased this connection, so he discarded the order',
        () =>
          !entry &&
          !isDiscarded &&
          trace.some(
            ({ type, id }) =>
              type === 'crashed' && id > Number(hello?.end?.id) && id < Number(passed?.end?.id),
          ),
      ),
      claim(
        'The MAC didn’t fit, so Sam rejected the order',
        () => isDiscarded && params.usesMac && !isMacValid,
      ),
      claim(
        'The amount was no longer a digit from 1 to 9, so Sam rejected the order',
        () => isDiscarded && !/[1-9]/.test(String.fromCharCode(0x31 ^ mask)),
      ),
      claim(
        'The (order|key exchange) (hit the cut link|found Sam down)',
        (name, fate) => last?.fate === FATES[fate] && (name === 'order') === Boolean(written) && !entry,
      ),
      claim('Sam baked (\\d) pizzas?', (count) => pizzas === Number(count)),
      claim('and Nora got a confirmation', () => shown === 'confirmed'),
      claim('but the confirmation hit the cut link', () => last?.fate === 'cut' && shown === 'timed-out'),
      claim(
        'but the confirmation came after the phone had given up',
        () => order.status === 'confirmed-late',
      ),
      claim('after the phone had given up', () => isLate),
    ];
    const isWrong = isRead || pizzas > order.amount;
    const tags = {
      wrong: isWrong,
      right: !isWrong && shown === 'confirmed',
      unknown: !isWrong && shown === 'timed-out' && written,
      error: !written,
      read: isRead,
      forged: pizzas > order.amount,
      rejected: isDiscarded,
      refused: shown === 'invalid-certificate',
      failed: shown !== 'confirmed',
      late: isLate,
      'baked-in-time': heldUs > 0 && entry && !isLate,
    };
    return { claims, tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])) };
  };
}

it('says only what the lesson’s history and the raw trace show, in its outcomes, numbers and sentences', () => {
  const rareTags = ['right', 'error', 'unknown', 'wrong', 'refused', 'baked-in-time', ...GAUGES];
  checkOutcomes(runs, rareTags, (run) => {
    const readOrder = createOracle(run);
    const seen: string[] = [];
    return ({ startUs, moment }) => {
      const expectation = readOrder(startUs);
      seen.push(...expectation.tags);
      expect(GAUGES.map((id) => system.gauges[id]?.read(moment.facts as CafeFacts, 0).value)).toEqual(
        GAUGES.map((id) => seen.filter((tag) => tag === id).length),
      );
      return expectation;
    };
  });
});

it('judges every order once, within two gaps', () => {
  for (const run of runs) {
    const isOld = (atUs: number) => atUs < run.nowUs - 2 * system.gapUs;
    const calls = run.trace.flatMap((entry) => (entry.type === 'invoked' && isOld(entry.at) ? entry.op : []));
    const judged = [...run.outcomes.keys()].flatMap(({ id, startUs }) => (isOld(startUs) ? id : []));
    expect(judged.toSorted()).toEqual(calls.toSorted());
  }
});

it.each(['flip', 'fake'])('attacks the share of orders that the slider “%s” names', (slider) => {
  const [plain] = playScript(system, DESIGNS.slice(0, 1), [set(slider, 30), 20]).runs.map(listFinalOutcomes);
  expect(plain?.filter(({ status }) => status === 'wrong')).toHaveLength(6);
});

it('says that the phone gives up exactly where it does', () => checkLimit(system, DESIGNS.slice(1), 'hold'));
