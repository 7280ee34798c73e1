import { cross, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import {
  checkOutcomes,
  cut,
  type PlayedRun,
  playRuns,
  playScript,
  set,
} from '#/engine/running/conformance.fixture';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { type Claim, parseMs, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, HistoryEvent, Params } from '#/engine/sim';
import { second } from '#/engine/units';
import { measureOven, ovenSpec } from '../../spec';
import type { FeedFacts } from './feed-judge';
import { ovenFeed as system } from './oven-feed';

const DESIGNS = [
  { params: { bufferSize: 20, dropsOldest: false } },
  { params: { bufferSize: 2, dropsOldest: false } },
  { params: { bufferSize: 1, dropsOldest: true } },
];
const FATES: Readonly<Record<string, string>> = {
  'got lost': 'lost',
  'hit the cut link': 'cut',
  found: 'receiver down',
};

// Random play seldom has a long overload.
const runs = playRuns(system, DESIGNS, 30, [
  [set('bandwidth', 25), 30, set('bandwidth', 100), 9, set('size', 50), 30],
  [set('size', 150), set('bandwidth', 25), 15, cut('camera-tablet'), 12],
]);

/** Returns a function that gives the snapshot after an event. It only moves forwards, so a run is replayed once. */
function createReplay({ params, trace }: PlayedRun) {
  const history: HistoryEvent[] = [];
  const simulation = createEndlessSimulation(system, params, { trace: null, history });
  const commands = new Map(
    trace.flatMap((entry) => (entry.type === 'command' ? [[entry.event, entry]] : [])),
  );
  return (event: number) => {
    while (simulation.index < event) {
      const entry = commands.get(simulation.index + 1);
      if (entry) simulation.apply(entry.command, entry.at);
      else simulation.next();
    }
    const state = { view: simulation.view(), history, metrics: null };
    return createSnapshot(system.scenario, system.module, ovenSpec, state, false);
  };
}

const expectUs = (text: string, us: number) =>
  expect(Math.abs(parseMs(text) - us / 1000)).toBeLessThanOrEqual(us < 999_500 ? 0.5 : 50);

/** Rebuilds the buffer from the commands and the times of sending alone. */
function readFeed(trace: readonly Entry[], { bufferSize, dropsOldest }: Params) {
  const messages = traceMessages(trace).map((message) => ({
    ...message,
    number: (message.sent.body as { sequenceNumber: number }).sequenceNumber,
  }));
  const getParam = (name: string, id: number) =>
    trace
      .flatMap((entry) =>
        entry.id < id &&
        entry.type === 'command' &&
        entry.command.verb === 'set' &&
        entry.command.param === name
          ? Number(entry.command.value)
          : [],
      )
      .at(-1) as number;
  const invocations = trace.filter(({ type }) => type === 'invoked');
  const getBytes = (number: number) => getParam('pictureBytes', Number(invocations[number - 1]?.id));
  const drops = new Map<number, number>();
  const seconds = invocations.map(({ id, at }, index) => {
    const number = index + 1;
    const last = messages.findLast(({ sent }) => sent.id < id);
    const endUs =
      last && last.sent.at + (second * getBytes(last.number)) / getParam('bytesPerSecond', last.sent.id);
    const waiting = range((last?.number ?? 0) + 1, number).filter((other) => !drops.has(other));
    if (waiting.length === bufferSize) drops.set(dropsOldest ? Number(waiting[0]) : number, number);
    const boot = trace.findLast((entry) => entry.id < id && ['crashed', 'restarted'].includes(entry.type));
    const ended = messages.filter(({ end }) => end && end.id < id && end.id > (boot?.id ?? 0));
    const shown = ended.findLast(({ fate }) => fate === 'delivered');
    return {
      id,
      at,
      sending: Number(endUs) > at ? last?.number : undefined,
      waiting,
      isDown: boot?.type === 'crashed',
      shown,
      age: shown ? number - shown.number : null,
    };
  });
  const getSecond = (number: number) => seconds[number - 1] ?? expect.unreachable();

  function readView(number: number) {
    const { id, at, shown, age, isDown } = getSecond(number);
    const bufferedUs = Number(shown?.sent.at) - (at - Number(age) * second);
    const spans: Record<string, number> = {
      'in the buffer': bufferedUs,
      'on the link': Number(shown?.end?.at) - Number(shown?.sent.at),
      'on the screen': at - Number(shown?.end?.at),
    };
    const claims: Claim[] = [
      [
        /Sam sees #(\d+) \((\d+) kB\)\. It is (\S+ s) old:/,
        (seen, kB, old) => {
          expect([Number(seen), 1000 * Number(kB)]).toEqual([shown?.number, getBytes(Number(seen))]);
          expectUs(old, Number(age) * second);
        },
      ],
      [
        /(?:and )?(\d[\d.]* m?s) (in the buffer|on the link|on the screen)/,
        (time, place) => expectUs(time, Number(spans[place])),
      ],
      [
        /#(\d+) (got lost|hit the cut link|found)(?: the tablet down)?/,
        (lost, fate) => {
          const message = messages.find((other) => other.number === Number(lost));
          expect([message?.fate, Number(message?.end?.id) < id]).toEqual([FATES[fate], true]);
          expect(Number(lost)).toBeGreaterThan(shown?.number ?? 0);
        },
      ],
      [
        /#(\d+) is still on the link/,
        (next) =>
          expect(Number(next)).toBe(
            messages.find(({ sent, end }) => sent.id < id && (end?.id ?? Infinity) > id)?.number,
          ),
      ],
      [/Sam’s tablet is down/, () => expect(isDown).toBe(true)],
      [
        /No picture has arrived since the tablet started/,
        () => expect([isDown, shown]).toEqual([false, undefined]),
      ],
    ];
    const isOld = Number(age) >= 10;
    const isQueued = isOld && bufferedUs >= 5 * second;
    const isFitting = shown && getBytes(shown.number) === getParam('bytesPerSecond', shown.sent.id);
    const tags = {
      unknown: !shown,
      right: shown && !isOld,
      wrong: isOld,
      queued: isQueued,
      standing: isQueued && isFitting,
      'slow-to-send':
        isOld &&
        Number(spans['on the link']) >= 4.5 * second &&
        !messages.some(
          ({ end }) => end?.type === 'dropped' && end.id > Number(shown?.end?.id) && end.id < id,
        ),
      skipped: shown && !isOld && drops.get(shown.number - 1) === shown.number,
      fitting: !isOld && isFitting,
    };
    return { claims, tags };
  }

  /** @param latest The newest picture when the outcome was decided. */
  function readPicture(number: number, latest: number) {
    const { sending, waiting } = getSecond(number);
    const expectOwn = (text: string) => expect(Number(text)).toBe(number);
    const claims: Claim[] = [
      [
        /No picture was ahead of #(\d+), so it left at once/,
        (own) => expect([Number(own), sending]).toEqual([number, undefined]),
      ],
      [
        /#(\d+) joined the buffer, with (\d+) pictures? to be sent before it/,
        (own, count) => {
          expectOwn(own);
          expect(Number(count)).toBe(1 + waiting.filter((other) => drops.get(other) !== number).length);
          expect(sending).toBeDefined();
        },
      ],
      [
        /Then #(\d+) (got lost|hit the cut link|found)(?: the tablet down)?/,
        (own, fate) => {
          expectOwn(own);
          expect(messages.find((other) => other.number === number)?.fate).toBe(FATES[fate]);
        },
      ],
      [
        /The link was still sending #(\d+)/,
        (busy) =>
          expect([sending, getSecond(Number(drops.get(number))).sending]).toEqual([
            Number(busy),
            Number(busy),
          ]),
      ],
      [
        /(\d+) pictures filled the buffer\. So the camera dropped #(\d+)/,
        (count, own) => expect([Number(count), Number(own)]).toEqual([waiting.length, drops.get(number)]),
      ],
      [
        /so #(\d+) had to wait\. Then #(\d+) took its place/,
        (own, next) => expect([Number(own), Number(next)]).toEqual([number, drops.get(number)]),
      ],
    ];
    const isDropped = (drops.get(number) ?? Infinity) <= latest;
    return { claims, tags: { right: !isDropped, error: isDropped } };
  }

  return {
    readView,
    readPicture,
    isEverDropped: (n: number) => drops.has(n),
    isEverSent: (n: number) => messages.some(({ number }) => number === n),
  };
}

describe('the judge of the oven’s feed', () => {
  it('finds a picture too old exactly when the spec’s screen is 10 s behind', () => {
    for (const run of runs) {
      const getSnapshot = createReplay(run);
      for (const { node, status, moment } of listFinalOutcomes(run)) {
        if (node !== 'tablet') continue;
        const age = measureOven(getSnapshot(moment.view.index)).screen?.age ?? null;
        expect(system.gauges.age?.read(moment.facts as FeedFacts, 0).value).toBe(age);
        expect([status === 'wrong', status === 'unknown']).toEqual([Number(age) >= 10, age === null]);
      }
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(
      runs,
      ['unknown', 'right', 'wrong', 'error', 'queued', 'standing', 'slow-to-send', 'skipped', 'fitting'],
      (run) => {
        const feed = readFeed(run.trace, run.params);
        for (const { node, startUs, status } of listFinalOutcomes(run))
          if (node === 'camera') expect(status === 'error').toBe(feed.isEverDropped(startUs / second + 1));
        return (outcome) => {
          const number = outcome.startUs / second + 1;
          const isView = outcome.node === 'tablet';
          const { claims, tags } = isView
            ? feed.readView(number)
            : feed.readPicture(number, outcome.endUs / second + 1);
          if (outcome.status === 'error') expect(feed.isEverSent(number)).toBe(false);
          return { claims, tags: Object.entries(tags).flatMap(([tag, is]) => (is ? tag : [])) };
        };
      },
    );
  });
});

it('says that the link is overloaded exactly where a buffer overflows', () => {
  for (const [size, bandwidth] of cross(range(50, 301, 25), range(25, 201, 25))) {
    const steps = [set('size', size), set('bandwidth', bandwidth), 14];
    const { session, runs: recorded } = playScript(system, DESIGNS.slice(2), steps);
    expect(system.sliders.size?.describeLimit?.(session.settings.values).isCrossed).toBe(
      recorded.flatMap(listFinalOutcomes).some(({ status }) => status === 'error'),
    );
  }
});

it('says of a picture that left at once that it then hit the cut link', () => {
  const { runs: recorded } = playScript(system, DESIGNS, [cut('camera-tablet'), 4]);
  expect(recorded.flatMap(listFinalOutcomes).map((outcome) => outcome.explain().text)).toContain(
    'No picture was ahead of #2, so it left at once. Then #2 hit the cut link.',
  );
});
