import { cross, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  crash,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { Script } from '#/engine/running/session';
import { type Claim, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, Params } from '#/engine/sim';
import { findTimeout } from '../../order-outcomes';
import { alarmsSpec, measureAlarms } from '../../spec';
import type { OrderId } from '../../types';
import type { AlarmFacts } from './alarms-judge';
import { MARGIN_US, twoNetworks as system } from './two-networks';

const DESIGNS: readonly { params: Params }[] = [
  { params: {} },
  { params: { timeoutMode: 'adaptive' } },
  { params: { timeoutMode: 'adaptive', timeoutMarginUs: MARGIN_US } },
];
const FATES: Readonly<Record<string, string>> = {
  'got lost': 'lost',
  'hit the cut link': 'cut',
  'found Sam down': 'receiver down',
};

const play = (...script: Script) => playScript(system, DESIGNS, script);

// Random play seldom begins with settled timeouts, slows a link in steps, or crashes during a pause.
const runs = playRuns(system, DESIGNS, 20, [
  [18, set('delay', 360), 3, set('delay', 520), 3, REPAIR, 12],
  [18, set('delay', 40), 3, set('pause', 450), 2.2, crash('kitchen'), 12],
]);

const toMs = (us: number | undefined) => Math.round(Number(us) / 1000);

/** Rebuilds an app's orders from the trace. */
function readOrders(trace: readonly Entry[], app: string) {
  const messages = traceMessages(trace).filter(({ sent }) => (sent.body as OrderId).from === app);
  const own = trace.filter(({ node }) => node === app);
  const orders = messages
    .filter(({ sent }) => sent.kind === 'order')
    .map((request, index) => {
      const name = `wait for order ${index + 1}`;
      const answer = messages.find(
        ({ sent }) => sent.kind === 'confirmation' && (sent.body as OrderId).orderNumber === index + 1,
      );
      const timer = own.findLast((entry) => entry.type === 'timer set' && entry.name === name);
      return {
        request,
        answer,
        timeoutUs: timer?.type === 'timer set' ? timer.delayUs : Number.NaN,
        alarm: own.find((entry) => entry.type === 'timer fired' && entry.name === name),
        tookUs: answer?.fate === 'delivered' ? Number(answer.end?.at) - request.sent.at : undefined,
      };
    });
  const getEndId = ({ answer, alarm }: (typeof orders)[number]) =>
    Math.max(Number(answer?.end?.id), alarm?.id ?? 0);
  const baked = orders.filter(({ answer }) => answer?.end).sort((a, b) => getEndId(a) - getEndId(b));
  let meanUs: number | undefined;
  const samples = baked.flatMap(({ tookUs, answer }) => {
    if (tookUs === undefined) return [];
    const isQuick = tookUs < (meanUs ?? tookUs);
    meanUs = (7 * (meanUs ?? tookUs) + tookUs) / 8;
    return { id: Number(answer?.end?.id), tookUs, isQuick };
  });

  function readOrder(number: number) {
    const order = orders[number - 1] ?? expect.unreachable();
    const { request, answer, timeoutUs, alarm, tookUs } = order;
    const previous = orders[number - 2];
    const recent = samples.filter(({ id }) => id > Number(previous?.request.sent.id) && id < request.sent.id);
    const isRaised =
      recent.length > 0 &&
      recent.every(({ isQuick }) => isQuick) &&
      timeoutUs >= Number(previous?.timeoutUs) + 100_000;
    const hasCrashed = request.fate === 'delivered' && !answer;
    const claims: Claim[] = [
      [
        /The (office|ferry) gave up after (\d+) ms/,
        (name, wait) =>
          expect([name, Number(wait)]).toEqual([app, toMs(Number(alarm?.at) - request.sent.at)]),
      ],
      [/but Sam baked the pizza/, () => expect(answer).toBeDefined()],
      [/so no pizza was baked/, () => expect(answer).toBeUndefined()],
      [
        /The order (got lost|hit the cut link|found Sam down)/,
        (fate) => expect(request.fate).toBe(FATES[fate]),
      ],
      [/His “OK” (got lost|hit the cut link)/, (fate) => expect(answer?.fate).toBe(FATES[fate])],
      [
        /Sam crashed during his pause/,
        () => {
          const crash = trace.find(({ type, id }) => type === 'crashed' && id > Number(request.end?.id));
          expect([hasCrashed, Number(crash?.at) - Number(request.end?.at) <= 450_000]).toEqual([true, true]);
        },
      ],
      [/(?:His|Sam’s) “OK” took (\d+) ms/, (took) => expect(Number(took)).toBe(toMs(tookUs))],
      [
        /with a pause of (\d+) ms/,
        (pause) => expect(Number(pause)).toBe(toMs(Number(answer?.sent.at) - Number(request.end?.at))),
      ],
      [/This order’s timeout was (\d+) ms/, (timeout) => expect(Number(timeout)).toBe(toMs(timeoutUs))],
      [
        /An answer of only (\d+) ms had just raised it from (\d+) ms/,
        (took, from) =>
          expect([isRaised, Number(took), Number(from)]).toEqual([
            true,
            toMs(recent.at(-1)?.tookUs),
            toMs(previous?.timeoutUs),
          ]),
      ],
    ];
    const tags = {
      right: !alarm,
      wrong: alarm && answer,
      error: alarm && !answer,
      'slow-to-notice': (hasCrashed || request.fate === 'receiver down') && timeoutUs > 500_000,
      'short-timeout': !alarm && timeoutUs < 500_000,
    };
    return { claims, tags };
  }

  const getTimeoutMs = (event: number) =>
    toMs(orders.findLast(({ request }) => request.sent.event <= event)?.timeoutUs);
  return { readOrder, getTimeoutMs };
}

describe('the judge of two networks', () => {
  it('finds exactly the false and the true alarms that the spec finds in the whole history', () => {
    for (const run of runs) {
      const { falseAlarms, histories } = measureAlarms(replayRun(system, alarmsSpec, run));
      const listIds = (status: string) =>
        listFinalOutcomes(run)
          .flatMap((outcome) => (outcome.status === status ? outcome.id : []))
          .sort();
      const getIds = (some: typeof histories) =>
        some.map(({ from, orderNumber }) => `${from}/${orderNumber}`).sort();
      expect(listIds('wrong')).toEqual(getIds(falseAlarms));
      expect(listIds('error')).toEqual(
        getIds(histories.filter((order) => findTimeout(order) && !falseAlarms.includes(order))),
      );
      expect(listIds('right')).toEqual(getIds(histories.filter(({ status }) => status === 'confirmed')));
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    const rareTags = ['right', 'wrong', 'error', 'slow-to-notice', 'short-timeout'];
    checkOutcomes(runs, rareTags, ({ trace }) => {
      const [office, ferry] = [readOrders(trace, 'office'), readOrders(trace, 'ferry')];
      return ({ id, node, moment: { view, facts } }) => {
        const { readOrder, getTimeoutMs } = node === 'office' ? office : ferry;
        const { claims, tags } = readOrder(Number(id.split('/')[1]));
        const { apps } = facts as AlarmFacts;
        const gauge = system.gauges.officeTimeout?.read({ apps }, view.at).value;
        expect(node === 'office' ? gauge : toMs(apps.ferry?.timeoutUs)).toBe(getTimeoutMs(view.index));
        return { tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])), claims };
      };
    });
  });
});

it('says that the fixed timeout is crossed exactly where it raises a false alarm', () => {
  for (const [delay, pause] of cross(range(40, 601, 80), range(0, 451, 150))) {
    const { session } = play(set('delay', delay), set('pause', pause), 3);
    expect(system.sliders.delay?.describeLimit?.(session.settings.values).isCrossed).toBe(
      Number(session.runs[0]?.wrongCount) > 0,
    );
  }
});

it('says that the margin is crossed exactly where a sudden pause raises a false alarm despite it', () => {
  for (const pause of range(0, 451, 150)) {
    const { session } = play(18, set('pause', pause), 4);
    expect(system.sliders.pause?.describeLimit?.(session.settings.values).isCrossed).toBe(
      Number(session.runs[2]?.wrongCount) > 0,
    );
  }
});

it('notices a crash in the office later after pauses, and soon again after quick answers', () => {
  const listDetectionsMs = (...script: Script) =>
    play(18, ...script, 0.9, crash('kitchen'), 6).session.runs.map(({ outcomes }) => {
      const alarm = outcomes.findLast(({ node, status }) => node === 'office' && status === 'error');
      return toMs(Number(alarm?.endUs) - Number(alarm?.startUs));
    });
  expect(listDetectionsMs()).toEqual([500, 11, 411]);
  expect(listDetectionsMs(set('pause', 450), 3)[1]).toBeGreaterThan(500);
  expect(listDetectionsMs(set('pause', 450), 3, set('pause', 0), 14)[1]).toBeLessThan(500);
});
