import { group, range } from 'd3-array';
import { expect, it } from 'vitest';
import type { RunSnapshot } from '#/engine/contracts';
import {
  checkOutcomes,
  claim,
  crash,
  cut,
  heal,
  type PlayedRun,
  playRuns,
  playScript,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import type { Design, Script } from '#/engine/running/session';
import { splitNames, type TracedMessage, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry } from '#/engine/sim';
import { measureConsensus } from '../spec';
import type { Proposal } from '../types';
import { sales } from './sales';

/** The last is no Paxos. It shows that the judge would see a seat that is sold twice. */
const DESIGNS: readonly Design[] = [
  { params: {} },
  { params: { backoffUs: 500_000 } },
  { params: { hasLeader: true } },
  { params: { mutant: 'keeps-its-own-value' } },
];
const SCRIPTS: readonly Script[] = [
  [set('bob', 270), cut('ann-bob'), 4.5, heal('ann-bob'), 2],
  [1.1, crash('ann'), 3.2, restart('ann'), 2],
  [crash('S1'), cut('ann-S2'), cut('bob-S3'), 3],
  [1.3, crash('ann'), 0.1, restart('ann'), 0.3, crash('ann'), 4],
  [set('bob', 270), 1.6, crash('bob'), 1],
  [0.8, crash('ann'), 4],
];
const runs = playRuns(sales, DESIGNS, 24, SCRIPTS);

const getSeat = (id: string) => Number(id.split('/')[1]);

/** Gives the lesson's spec each seat's disk writes. */
function readSeats({ trace }: PlayedRun) {
  const bySeat = group(traceMessages(trace), ({ sent }) => (sent.body as { seat: number } | null)?.seat);
  const writes = group(
    trace.filter((entry) => entry.type === 'persisted'),
    ({ event }) => event,
  );
  return range(1, trace.filter(({ type }) => type === 'invoked').length + 1).map((seat) => {
    const messages = bySeat.get(seat) ?? [];
    const effects = messages
      .flatMap(({ sent, end }) => (sent.kind === 'accept' && end ? (writes.get(end.event) ?? []) : []))
      .filter(({ key, value }) => key === 'accepted' && !Array.isArray(value))
      .map((write) => ({ ...write, name: write.key, value: write.value as Proposal }))
      .sort((a, b) => a.id - b.id);
    const view = {
      params: {},
      nodes: sales.scenario.nodes.map((node) => ({ ...node, durable: {} })),
      links: [],
    };
    const listChosen = (event = Infinity) => {
      const past = effects.filter((effect) => effect.event <= event);
      const snapshot = { effects: past, view, requests: [], outages: [], abandoned: [], getName: String };
      return measureConsensus(snapshot as unknown as RunSnapshot).chosen;
    };
    const prepares = messages.filter(({ sent }) => sent.kind === 'prepare' && sent.to === 'S1');
    return { messages, effects, prepares, listChosen, isUnsold: listChosen().length === 0 };
  });
}

/** Bob's server leads if it has run for 4 s without a heartbeat. */
function listLeaders({ params }: PlayedRun, past: readonly Entry[], nowUs: number): string[] {
  if (!params.hasLeader) return [];
  const isUp = (server: string) =>
    past.findLast(({ type, node }) => node === server && ['crashed', 'restarted'].includes(type))?.type !==
    'crashed';
  const heard = past.findLast(
    (entry) =>
      (entry.type === 'delivered' && entry.kind === 'heartbeat') ||
      (entry.type === 'restarted' && entry.node === 'bob'),
  );
  const dueUs = (heard?.at ?? 0) + 4_000_000;
  const isSilent =
    nowUs > dueUs ||
    past.some((entry) => entry.type === 'timer fired' && entry.name === 'takeover' && entry.at === dueUs);
  return ['ann', 'bob'].filter((server) => isUp(server) && (server === 'ann' || isSilent));
}

it('agrees with the spec on every seat, and sees one sold twice only without Paxos', () => {
  const wrongRows = new Set<number>();
  for (const run of runs) {
    const statuses = new Map(listFinalOutcomes(run).map(({ id, status }) => [getSeat(id), status]));
    for (const [index, { listChosen }] of readSeats(run).slice(0, -1).entries()) {
      expect(statuses.get(index + 1)).toBe(['error', 'right', 'wrong'][listChosen().length]);
      if (listChosen().length > 1) wrongRows.add(run.row);
    }
  }
  expect([...wrongRows]).toEqual([3]);
});

it('says only what the raw trace shows, in its tags, numbers and sentences', () => {
  checkOutcomes(runs, ['duel', 'by-bob', 'one-leader', 'two-leaders', 'wrong'], (run) => {
    const seats = readSeats(run);
    return ({ id, moment, startUs, endUs }) => {
      const [seat, event] = [getSeat(id), moment.view.index];
      const { messages, effects, prepares, listChosen } = seats[seat - 1] as (typeof seats)[number];
      const past = run.trace.filter((entry) => entry.event <= event);
      const chosen = listChosen(event);
      expect(moment.facts).toEqual({
        seat,
        chosen,
        isUnsold: chosen.length === 0,
        unsoldCount: seats.slice(0, seat).filter(({ isUnsold }) => isUnsold).length,
        ballotCount: past.filter((e) => e.type === 'sent' && e.kind === 'prepare' && e.to === 'S1').length,
      });
      const leaders = listLeaders(run, past, endUs);
      const last = effects.find((effect) => effect.event === event)?.value;
      const list = (name: string, fits: (message: TracedMessage) => boolean) =>
        messages.filter(
          (message) =>
            [message.sent.from, message.sent.to].some((node) => node === name.toLowerCase()) &&
            (message.end?.event ?? Infinity) <= event &&
            fits(message),
        );
      const listMissed = (name: string) =>
        ['S1', 'S2', 'S3'].filter(
          (node) =>
            list(
              name,
              ({ sent, fate }) => fate !== 'delivered' && [sent.from, sent.to].join().includes(node),
            )[0],
        );
      const wasDown = (name: string) =>
        list(name, ({ sent, fate }) => sent.kind === 'open' && fate !== 'delivered')[0];
      const isRejected = (name: string) =>
        list(name, ({ sent, fate }) => sent.kind === 'rejection' && fate === 'delivered')[0];
      const hasCrashed = (name: string) =>
        past.some(
          ({ type, node, at }) =>
            type === 'crashed' && node === name.toLowerCase() && at >= startUs && at <= startUs + 1_601_000,
        );
      const follows =
        run.params.hasLeader &&
        !(leaders.includes('bob') && prepares.some(({ sent }) => sent.from === 'bob'));
      const hasTakenOver = past.some(
        (e) => e.type === 'timer fired' && e.name === 'takeover' && e.at >= startUs,
      );
      const isFit = (name: string) => !wasDown(name) && !hasCrashed(name) && listMissed(name).length < 2;
      const isDuel = !follows && ['Ann', 'Bob'].every((name) => isFit(name) && isRejected(name));
      const soldTags = [
        chosen.length > 1 ? 'wrong' : 'right',
        Number(last?.n) % 2 ? 'by-ann' : 'by-bob',
        ...([[], ['one-leader'], ['two-leaders']][leaders.length] ?? []),
      ];
      return {
        tags: chosen.length > 0 ? soldTags : ['error', ...(isDuel ? ['duel'] : [])],
        claims: [
          claim('(S\\d and S\\d) accepted “(\\w+)” in ballot #(\\d+)', (nodes, name, n) =>
            splitNames(nodes).every((voter) =>
              effects.some(
                ({ node, value }) =>
                  node === voter && value.n === Number(n) && value.value === name && name === chosen.at(-1),
              ),
            ),
          ),
          claim('so that name is chosen', () => chosen.length === 1),
          claim('although “(\\w+)” was already chosen', (name) => chosen.length === 2 && chosen[0] === name),
          claim('Ann and Bob got each other’s ballots rejected', () => isDuel),
          claim(
            'They began (\\d+) ballots in 1.6 s, and no name was chosen',
            (count) => prepares.length === Number(count) && listChosen().length === 0,
          ),
          claim('(\\w+)’s server was down when the sale began', wasDown),
          claim('(\\w+)’s server crashed during the sale', hasCrashed),
          claim('Bob’s server was a follower, which doesn’t propose', () => follows),
          claim(
            '(\\w+)’s server lost contact with ((?:S\\d, )?S\\d and S\\d)',
            (name, nodes) => splitNames(nodes).join() === listMissed(name).join(),
          ),
          claim('(\\w+)’s server was rejected for a higher ballot', isRejected),
          claim(
            '(\\w+)’s server (took over during the sale, and |)ran out of time',
            (name, late) =>
              isFit(name) &&
              prepares.some(({ sent }) => sent.from === name.toLowerCase()) &&
              Boolean(late) === (name === 'Bob' && hasTakenOver),
          ),
        ],
      };
    };
  });
});

it('keeps the state and the disks bounded', () => {
  const { session } = playScript(sales, DESIGNS, [set('bob', 270), cut('ann-bob'), 60.7]);
  for (const run of session.runs)
    expect(JSON.stringify(run.getMoment().view.nodes).length).toBeLessThan(4000);
});
