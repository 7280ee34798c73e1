import { bisector, group, least, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { checkOutcomes, cut, listSeeds, playScript, REPAIR, set } from '#/engine/running/conformance.fixture';
import type { EndlessRun, KeptOutcome } from '#/engine/running/endless-run';
import { listFinalOutcomes, playRandomly, recordSession } from '#/engine/running/random-play.fixture';
import type { RunningSystem } from '#/engine/running/running-system';
import { getLinkId } from '#/engine/running/session';
import { type Claim, parseMs, traceMessages } from '#/engine/running/trace-oracle.fixture';
import type { Entry, OperationRecord } from '#/engine/sim';
import { findMissingCause, findOrderConflict, findStaleRead } from '../anomalies';
import type { ChatFacts } from './chat-judge';
import { dinnerChat, quizShow, teamChat } from './chats';
import { type ChatPost, MAX_BACKLOG, type Replica } from './roles';

const SEQUENCER = 'first is sequencer';
const STORIES = [
  { system: quizShow, hub: 'Lisbon', harms: ['swapped'], orders: ['arrival', 'numbers only', SEQUENCER] },
  { system: teamChat, hub: 'Bob', harms: ['early'], orders: ['arrival', 'causal', SEQUENCER] },
  {
    system: dinnerChat,
    hub: 'Bob',
    harms: ['early', 'swapped', 'stale'],
    orders: ['eventual', 'causal', SEQUENCER, 'one copy'],
  },
];
const toDesign = (order: string) => ({
  params: order === 'numbers only' ? { order: SEQUENCER, holdsBack: false } : { order },
});

function playOffline(
  system: RunningSystem,
  orders: readonly string[],
  gaps: number,
  links = system.cuttable,
) {
  return playScript(system, orders.map(toDesign), [...links.map(getLinkId).map(cut), gaps, REPAIR, 8]);
}

/** Reads a trace by the posts' texts, which are unique in a short run. Times are entry ids. */
function readTrace(trace: readonly Entry[], order: string, hub: string) {
  const messages = traceMessages(trace);
  const listWrites = (key: string) =>
    trace.flatMap((entry) =>
      entry.type === 'persisted' && entry.key === key ? { ...(entry.value as ChatPost), entry } : [],
    );
  const [posts, showings] = [listWrites('written'), listWrites('shown')];
  const servers = trace.flatMap((entry) =>
    entry.type === 'started' && entry.role === 'screen' ? String(entry.node) : [],
  );
  const copies = order === 'one copy' ? [hub] : servers;
  const shown = new Map(showings.map(({ entry, text }) => [`${entry.node} ${text}`, entry]));
  const getShownId = (node: string, text: string) => shown.get(`${node} ${text}`)?.id ?? Infinity;
  const getPost = (text: string) => posts.find((post) => post.text === text) as (typeof posts)[number];
  const listScreen = (node: string, id = Infinity) =>
    showings.filter(({ entry }) => entry.node === node && entry.id < id).map(({ text }) => text);
  const tries = group(
    messages.flatMap((message) =>
      ((message.sent.body as { posts?: ChatPost[] }).posts ?? []).map(({ text }) => ({ ...message, text })),
    ),
    ({ sent, text }) => `${sent.to} ${text}`,
  );
  const listTries = (text: string, node: string) => tries.get(`${node} ${text}`) ?? [];
  const getArrival = (text: string, node: string) =>
    least(
      listTries(text, node).flatMap(({ end }) => (end?.type === 'delivered' ? end : [])),
      ({ id }) => id,
    );
  const getAnswer = ({ author, text }: ChatPost) =>
    copies.includes(author) ? shown.get(`${author} ${text}`) : getArrival(text, author);
  const causes = new Map(posts.map(({ text, author, entry }) => [text, listScreen(author, entry.id)]));
  const isEarly = (node: string, text: string, cause: string) =>
    Boolean(causes.get(text)?.includes(cause)) && getShownId(node, text) < getShownId(node, cause);
  /** Returns the first entry in which some server shows `a` while it lacks `b`. */
  const findFirst = (a: string, b: string) =>
    Math.min(
      ...servers.map((node) => (getShownId(node, a) < getShownId(node, b) ? getShownId(node, a) : Infinity)),
    );
  const reads = messages.flatMap(({ sent, fate }) => {
    if (sent.kind !== 'read' || servers.includes(sent.from)) return [];
    const { call } = sent.body as { call: string };
    const legs = messages.filter((other) => (other.sent.body as { call?: string }).call === call);
    const replies = legs.filter((leg) => leg.sent.kind === 'readReply').map((leg) => leg.sent);
    const answer = replies.find(({ to }) => to === sent.from);
    const texts = replies[0] ? listScreen(replies[0].from, replies[0].id) : [];
    const lacking = posts.filter((post) => post.entry.id < sent.id && !texts.includes(post.text));
    const missed = lacking.filter((post) => Number(getAnswer(post)?.id) < sent.id);
    return { call, sent, fate, legs, answer, texts, lacking, missed };
  });

  /** Lists each anomaly with the request that reveals it, and the entry in which it does. */
  const listAnomalies = (harms: readonly string[]) =>
    [
      ...showings.flatMap(({ call, text, entry: { node, id } }) =>
        posts.flatMap((other) => {
          if (getShownId(String(node), other.text) <= id) return [];
          if (harms.includes('early') && isEarly(String(node), text, other.text))
            return { kind: 'early', call, id };
          return findFirst(other.text, text) < id && findFirst(text, other.text) === id
            ? { kind: 'swapped', call, id }
            : [];
        }),
      ),
      ...reads.flatMap(({ call, answer, missed }) =>
        answer && missed.length > 0 ? { kind: 'stale', call, id: answer.id } : [],
      ),
    ].filter(({ kind }) => harms.includes(kind));

  const countHeld = (id: number, nodes = servers) =>
    nodes.flatMap((node) =>
      posts.filter(({ text }) => {
        const arrival = getShownId(node, text) >= id ? getArrival(text, node) : undefined;
        return arrival?.kind === 'post' && arrival.id < id;
      }),
    ).length;
  const holdIds = servers.flatMap((node) =>
    posts.flatMap(({ text }) => {
      const arrival = getArrival(text, node);
      return arrival?.kind === 'post' && shown.get(`${node} ${text}`)?.event !== arrival.event
        ? arrival.id
        : [];
    }),
  );
  return {
    holdIds,
    messages,
    posts,
    reads,
    servers,
    copies,
    causes,
    getPost,
    getShownId,
    listScreen,
    listTries,
    getArrival,
    getAnswer,
    isEarly,
    listAnomalies,
    countHeld,
  };
}

const cases = STORIES.flatMap(({ system, hub, harms, orders }) =>
  [
    ...listSeeds(10).map((seed) => ({
      recording: playRandomly(system, orders.map(toDesign), 5 * seed + 6),
      played: orders,
    })),
    { recording: playOffline(system, orders, 6), played: orders },
    ...(system === quizShow
      ? [{ recording: playOffline(system, [SEQUENCER], 62), played: [SEQUENCER] }]
      : []),
    ...(system === dinnerChat
      ? [{ recording: playOffline(system, [SEQUENCER], 68, [['Bob', 'Cem']]), played: [SEQUENCER] }]
      : []),
  ].flatMap(({ recording, played }, play) =>
    recording.runs.map((recorded, row) => {
      const order = played[row] as string;
      const oracle = readTrace(recorded.trace, order, hub);
      const run = recording.session.runs[row] as EndlessRun;
      return {
        name: `${harms}, play ${play}, ${order}`,
        system,
        hub,
        harms,
        order,
        recorded,
        run,
        oracle,
        anomalies: oracle.listAnomalies(harms),
      };
    }),
  ),
);
type Case = (typeof cases)[number];

const getEndId = ({ recorded }: Case, { moment }: KeptOutcome) =>
  bisector(({ event }: Entry) => event).right(recorded.trace, moment.view.index);

function toOperation(
  process: string,
  f: string,
  value: string,
  invokedEntry: number,
  completedEntry: number | null,
) {
  const observation = { as: 'value', value };
  return {
    process,
    node: process,
    f,
    value,
    invokedEntry,
    completedEntry,
    observation,
    outcome: 'ok',
  } as OperationRecord;
}

describe('the judge of a running chat', () => {
  it('finds an anomaly exactly where the chat’s spec does', () => {
    const seen = new Set<string>();
    for (const { name, harms, order, run, oracle } of cases) {
      const { posts, reads, copies, listScreen, getAnswer } = oracle;
      const look = (node: string, id: number) =>
        toOperation(node, 'get', listScreen(node, id).join(''), id - 0.5, id - 0.25);
      const writes = posts.map((post) =>
        toOperation(post.author, 'append', post.text, post.entry.id, getAnswer(post)?.id ?? null),
      );
      const screens = copies.map((node) => look(node, Infinity));
      const looks = posts
        .filter(({ author }) => copies.includes(author))
        .map(({ author, entry }) => look(author, entry.id));
      const answers = reads.flatMap(({ sent, answer, texts }) =>
        answer ? toOperation('Cem', 'get', texts.join(''), sent.id, answer.id) : [],
      );
      const found = (run.getMoment().facts as { anomalies: string[] }).anomalies;
      const isEarly = found.includes('early');
      if (harms.includes('early'))
        expect(isEarly, name).toBe(findMissingCause([...writes, ...looks, ...screens]) !== null);
      // A post before its cause is also in another order than on its writer's screen.
      if (harms.includes('swapped'))
        expect(isEarly || found.includes('swapped'), name).toBe(
          findOrderConflict([...writes, ...screens]) !== null,
        );
      expect(found.includes('stale'), name).toBe(findStaleRead([...writes, ...answers]) !== null);
      for (const kind of found) seen.add(`${order}: ${kind}`);
    }
    expect([...seen].sort()).toEqual([
      'arrival: early',
      'arrival: swapped',
      'causal: stale',
      'causal: swapped',
      'eventual: early',
      'eventual: stale',
      'eventual: swapped',
      `${SEQUENCER}: stale`,
      'numbers only: swapped',
    ]);
  });

  it('gives each request the status and the wait that the raw trace shows, and delivers every post', () => {
    for (const test of cases) {
      const { name, system, recorded, run, oracle, anomalies } = test;
      for (const outcome of recorded.outcomes.keys()) {
        const endId = getEndId(test, outcome);
        const post = oracle.posts.find(({ call }) => call === outcome.id);
        const read = oracle.reads.find(({ call, fate }) => call === outcome.id && fate === 'delivered');
        const answer = [post && oracle.getAnswer(post), read?.answer].find(
          (entry) => entry && entry.id < endId,
        );
        const isEverywhere =
          !post || oracle.copies.every((node) => oracle.getShownId(node, post.text) < endId);
        const expected = {
          wrong: anomalies.some(({ call, id }) => call === outcome.id && id < endId),
          error: !post && !read,
          unknown: !answer,
          unsynced: !isEverywhere,
          right: true,
        };
        expect(outcome.status, name).toBe(Object.entries(expected).find(([, holds]) => holds)?.[0]);
        if (answer && outcome.node) expect(outcome.endUs, name).toBe(answer.at);
      }
      expect(run.wrongCount, name).toBe(new Set(anomalies.map(({ call }) => call)).size);
      for (const { text } of oracle.posts.filter(({ entry: { at } }) => at < run.nowUs - 8 * system.gapUs))
        for (const node of oracle.copies) expect(oracle.getShownId(node, text), name).toBeLessThan(Infinity);
    }
  });

  it('counts the kinds of anomaly and the posts that are held back, at the moment of each failure', () => {
    for (const test of cases)
      for (const outcome of [...test.recorded.outcomes.keys()].filter(({ status }) => status !== 'right')) {
        const endId = getEndId(test, outcome);
        const read = (id: string) => test.system.gauges[id]?.read(outcome.moment.facts as never, 0).value;
        const kinds = new Set(test.anomalies.filter(({ id }) => id < endId).map(({ kind }) => kind));
        expect([read('anomalies'), read('held'), read('holds')], test.name).toEqual([
          kinds.size,
          test.oracle.countHeld(endId),
          test.oracle.holdIds.filter((id) => id < endId).length,
        ]);
      }
  });

  it('reports a pile as soon as one phone holds two posts back', () => {
    for (const link of teamChat.cuttable.map(getLinkId))
      for (const start of range(6)) {
        const { session, wait } = recordSession(teamChat, [toDesign('causal')]);
        const run = session.runs[0] as EndlessRun;
        const hasPile = () =>
          Object.values((run.getMoment().facts as ChatFacts).heldCounts).some((count) => count > 1);
        wait((3 + start / 2) * teamChat.gapUs);
        session.apply(cut(link));
        for (let step = 0; step < 200 && !hasPile(); step++) wait(teamChat.gapUs / 14);
        expect(
          run.outcomes.flatMap((outcome) => outcome.listTags()),
          `${link}, ${start}`,
        ).toContain('piled up');
      }
  });

  it.each(STORIES)('is never late because of a slider’s delay alone: $harms', ({ system, orders }) => {
    const delays = Object.entries(system.sliders).flatMap(([id, { max }]) =>
      id === 'loss' ? [] : set(id, max),
    );
    const { runs } = playScript(system, orders.map(toDesign), [...delays, 12]);
    for (const { status } of runs.flatMap(listFinalOutcomes)) expect(status).not.toBe('unknown');
  });
});

const FATES: Readonly<Record<string, string>> = {
  'was still on its way': 'under way',
  'was still held back': 'delivered',
  'had been stopped by a cut': 'cut',
  'had been lost on its way': 'lost',
  'had arrived during a crash': 'receiver down',
};
const FATE = `(${Object.keys(FATES).join('|')})`;
const SERVER = '(\\w+)(?:’s \\w+)?';
const TEXT = '“([^”]+)”';
const TIME = '([\\d.]+\\sm?s)';
const MISSING_CAUSE = `^(\\w+) (saw|wrote) ${TEXT}, then wrote ${TEXT}\\. The first ${FATE}`;
const WAIT = `(?: The wait ended after ${TIME})?`;
const USERS: Readonly<Record<string, string>> = { Oslo: 'Ann', Lisbon: 'Ben' };

/** Returns the early posts among the last three of each screen, at an outcome's moment. */
function listRedTexts(test: Case, outcome: KeptOutcome): string[] {
  const { servers, listScreen, causes, isEarly } = test.oracle;
  return servers.flatMap((node) =>
    listScreen(node, getEndId(test, outcome))
      .slice(-3)
      .filter((text) => causes.get(text)?.some((cause) => isEarly(node, text, cause))),
  );
}

it('says of a fine post that a red post on the stage is another one', () => {
  for (const test of cases.filter(({ system }) => system === teamChat))
    for (const [outcome, text] of test.recorded.outcomes)
      if (outcome.status === 'right')
        expect(text.includes('wasn’t too early'), text).toBe(listRedTexts(test, outcome).length > 0);
});

function listClaims(test: Case, outcome: KeptOutcome): Claim[] {
  const { oracle, hub, order, system, recorded } = test;
  const { getShownId, getArrival, getPost, listTries } = oracle;
  const endId = getEndId(test, outcome);
  const tags = outcome.listTags();
  const post = oracle.posts.find(({ call }) => call === outcome.id);
  const read = oracle.reads.find(({ call }) => call === outcome.id);
  const request = oracle.messages.find(({ sent }) => (sent.body as { call?: string }).call === outcome.id);
  const [home, own, startUs] = [String(request?.sent.to), String(post?.text), Number(request?.sent.at)];
  const user = USERS[home] ?? home;
  const expectTime = (text: string, us: number) =>
    expect(Math.abs(parseMs(text) - us / 1000)).toBeLessThan(51);
  const getFate = (message: (typeof oracle.messages)[number] | undefined, id: number) =>
    Number(message?.end?.id) < id ? message?.fate : 'under way';
  function expectAbsent(text: string, node: string, fate: string, id = endId): void {
    expect(getShownId(node, text)).toBeGreaterThanOrEqual(id);
    const hasArrived = Number(getArrival(text, node)?.id) < id;
    expect(hasArrived ? 'delivered' : getFate(listTries(text, node)[0], id)).toBe(FATES[fate]);
  }
  function expectCause(who: string, verb: string, cause: string): void {
    expect([who, verb === 'wrote']).toEqual([user, getPost(cause).author === home]);
    expect(oracle.causes.get(own)).toContain(cause);
  }
  function expectHeld(node: string, text: string, other: string, fate: string, time: string): void {
    const arrival = getArrival(text, node) as Entry;
    const showing = recorded.trace[getShownId(node, text)];
    expect([text, tags.includes('held'), showing?.event === arrival.event]).toEqual([own, true, false]);
    expect(getArrival(other, node)?.id ?? Infinity).toBeGreaterThan(arrival.id);
    // A post that two servers hold may be described at the second only later.
    expect([arrival.id, endId].map((id) => getFate(listTries(other, node)[0], id))).toContain(FATES[fate]);
    if (time) expectTime(time, Number(showing?.at) - arrival.at);
    if (tags.includes('piled up') && !time) expect(oracle.countHeld(endId, [node])).toBeGreaterThan(1);
    if (tags.includes('held at home'))
      expect([node, listTries(text, hub)[0]?.fate, listTries(text, node)[0]?.fate]).toEqual([
        home,
        'delivered',
        'delivered',
      ]);
  }
  const claim = (pattern: string, check: Claim[1]): Claim => [new RegExp(pattern), check];
  return [
    claim(
      `${MISSING_CAUSE}, but ${SERVER} showed the second anyway`,
      (who, verb, cause, text, fate, node) => {
        expect([text, oracle.isEarly(node, text, cause)]).toEqual([own, true]);
        expectCause(who, verb, cause);
        expectAbsent(cause, node, fate, getShownId(node, text));
      },
    ),
    claim(
      `^${SERVER} showed ${TEXT} first\\. ${SERVER} showed ${TEXT} first, because “\\2” ${FATE}\\.( Causal order allows that| Sorting repairs that once it arrives| This design doesn’t wait for a missing number)?`,
      (witness, other, node, text, fate, note) => {
        expect([text, tags.includes('swapped')]).toEqual([own, true]);
        expect(getShownId(witness, other)).toBeLessThan(
          Math.min(getShownId(witness, text), getShownId(node, text)),
        );
        expectAbsent(other, node, fate, getShownId(node, text));
        expect(note?.[1]).toBe({ causal: 'C', eventual: 'S', 'numbers only': 'T' }[order]);
        if (order === 'causal')
          expect([
            oracle.causes.get(text)?.includes(other),
            oracle.causes.get(other)?.includes(text),
          ]).toEqual([false, false]);
      },
    ),
    claim(
      `${MISSING_CAUSE}, so ${SERVER} held the second back\\.${WAIT}`,
      (who, verb, cause, text, fate, node, time) => {
        expect(order).toBe('causal');
        expectCause(who, verb, cause);
        expectHeld(node, text, cause, fate, time);
      },
    ),
    claim(
      `^${SERVER} held ${TEXT} back\\. ${SERVER} had put ${TEXT} before it, and that message ${FATE}\\.${WAIT}`,
      (node, text, sequencer, other, fate, time) => {
        expect([order, sequencer]).toEqual([SEQUENCER, hub]);
        expect(getShownId(hub, other)).toBeLessThan(getShownId(hub, text));
        expectHeld(node, text, other, fate, time);
      },
    ),
    claim(`${TEXT} wasn’t too early, but ${TEXT} was`, (text, other) => {
      expect([text, outcome.status]).toEqual([own, 'right']);
      expect(listRedTexts(test, outcome)).toContain(other);
    }),
    claim(`^${SERVER} still lacked ${TEXT}, which ${FATE}`, (node, text, fate) => {
      expect(text).toBe(own);
      expectAbsent(text, node, fate);
    }),
    claim(`^(\\w+) had no answer after ${TIME}`, (who, time) => {
      expect([who, outcome.status]).toEqual([user, 'unknown']);
      expectTime(time, 3.5 * system.gapUs);
      expect(outcome.moment.view.at - startUs).toBeGreaterThanOrEqual(1000 * parseMs(time));
    }),
    claim(`${TEXT} must go through ${SERVER}, and ${FATE}`, (text, node, fate) => {
      expect([text, node]).toEqual([own, hub]);
      expect(FATES[fate]).not.toBe('delivered');
      expectAbsent(text, node, fate);
    }),
    claim(
      `${TEXT} must go through ${SERVER}, which was full\\. That is this simulation’s limit`,
      (text, node) => {
        const arrival = getArrival(text, hub) as Entry;
        const { backlog } = recorded.trace
          .flatMap((entry) =>
            entry.type === 'persisted' && entry.key === 'replica' && entry.event === arrival.event
              ? (entry.value as Replica)
              : [],
          )
          .at(-1) as Replica;
        expect([text, node, backlog.length]).toEqual([own, hub, MAX_BACKLOG]);
        expect(getShownId(hub, text)).toBeGreaterThanOrEqual(endId);
      },
    ),
    claim(`${SERVER} had ${TEXT}, but its answer ${FATE}`, (node, text, fate) => {
      expect([text, node, getShownId(node, text) < endId]).toEqual([own, hub, true]);
      expectAbsent(text, home, fate);
    }),
    claim(`Only ${SERVER} has a copy, and (the read|its answer) ${FATE}`, (node, leg, fate) => {
      const last = read?.legs.at(-1);
      expect([node, last?.sent.kind === 'read', getFate(last, endId)]).toEqual([
        hub,
        leg === 'the read',
        FATES[fate],
      ]);
    }),
    claim(
      `^(\\w+) sent ${TEXT}, and (?:didn’t wait|waited ${TIME} for ${SERVER})`,
      (who, text, time = '0 ms', node = hub) => {
        expect([who, text, node]).toEqual([user, own, hub]);
        expectTime(time, Number(oracle.getAnswer(getPost(text))?.at) - startUs);
      },
    ),
    claim('A first try failed', () =>
      expect(oracle.servers.some((node) => listTries(own, node)[0]?.end?.type === 'dropped')).toBe(true),
    ),
    claim('(\\d+) later messages? overtook it', (count) => {
      const before = oracle.listScreen(hub, getShownId(hub, own));
      expect(before.filter((text) => getPost(text).entry.at > startUs)).toHaveLength(Number(count));
      expect(tags.includes('overtaken')).toBe(Number(count) >= 3);
    }),
    claim(`It was on every screen after ${TIME}`, (time) =>
      expectTime(
        time,
        Number(recorded.trace[Math.max(...oracle.servers.map((node) => getShownId(node, own)))]?.at) -
          startUs,
      ),
    ),
    claim('It is in the only copy', () =>
      expect(oracle.servers.filter((node) => getShownId(node, own) < Infinity)).toEqual([hub]),
    ),
    claim(`^Cem (?:read his server’s copy at once|waited ${TIME} to read the only copy)`, (time) => {
      expect([home, time !== undefined]).toEqual(['Cem', order === 'one copy']);
      expectTime(time ?? '0 ms', Number(read?.answer?.at) - startUs);
    }),
    claim('It had every saved message', () =>
      expect([read?.missed, read?.lacking, tags]).toEqual([[], [], ['right']]),
    ),
    claim(`(\\w+)’s ${TEXT} was already saved, but ${FATE}`, (who, text, fate) => {
      expect([who, tags.includes('stale')]).toEqual([getPost(text).author, true]);
      expect(read?.missed).toContain(getPost(text));
      expectAbsent(text, home, fate);
    }),
    claim(`It lacked ${TEXT}, but when he began, (\\w+) hadn’t been told that it was saved`, (text, who) => {
      expect([who, read?.missed, tags]).toEqual([getPost(text).author, [], ['right']]);
      expect(read?.lacking).toContain(getPost(text));
    }),
    claim(`^${SERVER} was down, so (\\w+) could do nothing`, (node, who) =>
      expect([node, who, request?.fate]).toEqual([home, user, 'receiver down']),
    ),
    claim(
      `^${SERVER} took no more, because (\\d+) messages were unconfirmed\\. That is this simulation’s limit`,
      (node, count) => {
        const acks = oracle.messages.filter(
          ({ sent, end }) =>
            sent.kind === 'received' && sent.to === node && end?.type === 'delivered' && end.id < endId,
        );
        const isUnconfirmed = ({ text, author, entry }: (typeof oracle.posts)[number]) =>
          node === hub
            ? getShownId(hub, text) < endId &&
              oracle.copies.some(
                (peer) =>
                  peer !== hub &&
                  !acks.some(({ sent }) => sent.from === peer && getShownId(peer, text) < sent.id),
              )
            : author === node && entry.id < endId && (getArrival(text, node)?.id ?? Infinity) >= endId;
        expect([node, post, oracle.posts.filter(isUnconfirmed).length]).toEqual([
          home,
          undefined,
          Number(count),
        ]);
      },
    ),
  ];
}

it('explains a request only with what the raw trace shows', () => {
  const runs = cases.map((test) => ({ ...test.recorded, test }));
  // The status is checked above, and each tag by the claim of its sentence.
  checkOutcomes(runs, ['held', 'piled up', 'held at home', 'overtaken'], ({ test }) => (outcome) => ({
    tags: outcome.listTags(),
    claims: listClaims(test, outcome),
  }));
});
