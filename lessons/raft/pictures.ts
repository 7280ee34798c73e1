import { bothWays, crash, cut, heal, ms, now, restart, run, second, type Variant } from '#/course/author';
import {
  control,
  type PictureCard,
  type PictureRun,
  picture,
  still,
  type Token,
} from '#/course/author/pictures';
import type { EntryOf } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import type { Leadership, RaftMessages, TermAndVote } from '#/protocols/raft/types';

const elected = { type: 'persisted', key: 'leaderships' } as const;

/** The pictures' times are chosen for messages that take 100 ms. */
const latency = 100;

/** With this seed, S1 wins term 1, and S2 has the next shortest timeout by far. */
const clearWinner = { seed: 72 } as const;

const getTerm = ({ body }: EntryOf<'sent'>) => (body as { term: number }).term;
const isBetween = ({ from, to }: EntryOf<'sent'>, ...nodes: string[]) =>
  nodes.includes(from) && nodes.includes(to);

/** Returns a band for each leadership. A leader writes its term again only when it steps down. */
const getLeaderBands = (facts: PictureRun) =>
  facts.effects<Leadership>('leaderships').map(({ node, at, event, value }) => {
    const end = facts.effects('term and vote').find((write) => write.node === node && write.event > event);
    return {
      text: `leads term\u00a0${value.term}`,
      tone: 'stored' as const,
      row: node,
      from: at,
      ...(end && { until: end.at }),
    };
  });

export const votes = picture.quorums({
  controls: { size: control.slider('Servers', [3, 4, 5], { start: 3 }) },
  servers: ['S1', 'S2', 'S3', 'S4', 'S5'],
  serverCount: ({ size }) => size,
  groups: [
    { label: 'Vote for S3', chip: 'for S3', start: ['S1', 'S3', 'S4'], always: ['S3'] },
    { label: 'Vote for S2', chip: 'for S2', start: ['S2', 'S5'], always: ['S2'] },
  ],
  isExclusive: true,
  describe: (server) => (server === 'S3' || server === 'S2' ? { text: 'candidate' } : null),
  verdict({ first, second: other, servers }) {
    if (!first.isQuorum && !other.isQuorum)
      return [
        'No server leads this term.',
        'Half of the votes is no majority, so the servers must try again.',
      ];
    const [winner, loser, { members }] = first.isQuorum
      ? (['S3', 'S2', other] as const)
      : (['S2', 'S3', first] as const);
    return [
      `${winner} leads this term, so ${loser} can’t.`,
      `That leaves ${loser} with ${members.length} of ${servers.length} votes.`,
    ];
  },
  caption: 'Press + to move a vote, and try to make both candidates win.',
  checks: [
    { expect: [run.counts('quorums', 2)], count: 0 },
    { where: ({ size }) => size !== 4, expect: [run.counts('quorums', 1)] },
  ],
});

export const splitVote = picture.timeline({
  variant: { knobs: { down: 8 } },
  lanes: ['S2', 'S3'],
  from: 3500 * ms,
  until: 6000 * ms,
  messages: {
    RequestVote: (sent) => (isBetween(sent, 'S2', 'S3') ? `vote? term ${getTerm(sent)}` : null),
    Vote: true,
  },
  bands: (facts) => getLeaderBands(facts).filter(({ row }) => row !== 'S1'),
  verdict: () => [
    'Term 2 is a tie, and S2 wins term 3.',
    'The second time, S2 picks a much shorter timeout than S3.',
  ],
  caption:
    'S1 has crashed. The first two requests cross, so each reaches a server that has voted for itself.',
  checks: [
    {
      expect: [
        run.hasFacts({ 'winner of term 2': null }),
        run.has({ ...elected, node: 'S2' }),
        run.counts('highest term', 3),
      ],
    },
  ],
});

const getVoters = (facts: PictureRun, candidate: string) => [
  candidate,
  ...facts.getEntries({ type: 'sent' }).flatMap((entry) => {
    if (entry.type !== 'sent' || entry.kind !== 'Vote' || entry.to !== candidate) return [];
    const { term, voteGranted } = entry.body as RaftMessages['Vote'];
    return term === 2 && voteGranted ? [entry.from] : [];
  }),
];

const getCandidateCard = (facts: PictureRun, name: string): PictureCard => {
  const win = facts
    .effects<Leadership>('leaderships')
    .find(({ node, value }) => node === name && value.term === 2);
  const role: Token = win
    ? { text: 'leads term 2', icon: 'leader', tone: facts.mark(win, 'ok') }
    : { text: 'no majority', look: 'hole' };
  return {
    icon: 'server',
    title: name,
    lists: [
      { label: 'votes from', tokens: getVoters(facts, name).map((text) => ({ text, tone: 'stored' })) },
      { label: 'result', tokens: [role] },
    ],
  };
};

/** S1 is back in time for the split vote. It stores the new term, stores the vote, sets a timer and replies. */
const crashVoter = (place: 'memory' | 'disk', gap: number): Variant => ({
  seed: 68,
  knobs: { latency, down: 1 },
  params: { mutant: place === 'memory' ? 'forgets-vote' : 'none' },
  script: [
    { at: 4 * second, command: crash('S1', { on: 'RequestVote', afterEffect: gap === 2 ? 4 : gap + 1 }) },
    { at: 4220 * ms, command: restart('S1') },
  ],
});

export const savedVote = picture.crashPoint({
  controls: {
    place: control.choice('S1 keeps its vote', { memory: 'in memory', disk: 'on disk' }, 'memory'),
  },
  code: ({ place }) => [
    place === 'disk' ? "await disk.save({ term, votedFor: 'S2' });" : "this.votedFor = 'S2';",
    "send('S2', 'yes');",
  ],
  start: 2,
  after: 'S1 restarts, and S3 asks for its vote',
  variant: ({ place, gap }) => crashVoter(place, gap),
  properties: ['election safety'],
  cards: (facts) => ['S2', 'S3'].map((name) => getCandidateCard(facts, name)),
  verdict(facts) {
    const [hasS2Won, hasS3Won] = ['S2', 'S3'].map((name) => getVoters(facts, name).includes('S1'));
    if (hasS2Won && hasS3Won) return ['Term 2 has two leaders.', 'S1 forgot its vote, and voted again.'];
    if (hasS2Won) return ['Only S2 leads.', 'S1 finds its vote on disk, and refuses S3.'];
    return hasS3Won
      ? ['Only S3 leads.', 'S2 never got the vote, so S1 can safely give it to S3.']
      : ['No server leads term 2.', 'The vote is saved but never sent. That only costs another election.'];
  },
  caption: 'This is S1’s code. Put the vote on disk, and drag the crash.',
  checks: [
    { at: { place: 'memory', gap: 2 }, expect: [run.violates('election safety')] },
    { at: { place: 'disk', gap: 2 }, expect: [run.hasFacts({ 'winner of term 2': 'S2' })] },
    { at: { place: 'disk' }, expect: [run.hasStatus('ok')] },
  ],
});

const aroundS3 = bothWays('S3', 'S2', 'S1');
const stepDown = { type: 'persisted', node: 'S1', key: 'term and vote', nth: 2 } as const;

export const oldLeader = picture.timeline({
  variant: {
    // S3 wins term 1, and S2 has the next shortest timeout.
    seed: 2638,
    knobs: { latency, down: 0 },
    script: [
      { at: 2500 * ms, command: cut(aroundS3) },
      { at: 4530 * ms, command: heal(aroundS3) },
    ],
  },
  lanes: ['S3', 'S1', 'S2'],
  from: 3300 * ms,
  until: 4850 * ms,
  messages: {
    AppendEntries: (sent) =>
      sent.from === 'S3' && sent.to === 'S1' && sent.nth !== 7 ? `term ${getTerm(sent)}` : null,
    Appended: (sent) => (isBetween(sent, 'S3', 'S1') ? `no, term ${getTerm(sent)}` : null),
    RequestVote: ({ to }) => (to === 'S1' ? 'vote?' : null),
    Vote: true,
  },
  bands: (facts) => getLeaderBands(facts),
  notes: [
    {
      at: { ...elected, node: 'S2' },
      title: 'Two servers act as leader.',
      text: 'S3 doesn’t know about term 2.',
      tone: 'waiting',
    },
  ],
  verdict: () => ['S3 steps down.', 'S1’s reply has told it about term 2.'],
  caption: 'S3’s arrows are heartbeats. The dashed line is the partition.',
  checks: [
    {
      expect: [
        run.inOrder({ ...elected, node: 'S2' }, { ...stepDown, node: 'S3' }),
        run.counts('highest term', 2),
        run.hasStatus('ok'),
      ],
    },
  ],
});

/** Up to this chance, a second try almost always ends a split vote. */
const RARE_PERCENT = 20;

export const ties = picture.curve({
  controls: {
    delay: control.choice('A message takes', { slow: '100 ms', fast: '10 ms' }, 'slow'),
  },
  x: {
    label: 'Random part of the timeout',
    values: [0, 100, 200, 300, 400, 600, 800, 1000],
    start: 1000,
    unit: 'ms',
  },
  // Two timeouts, uniform over a range of x, end less than one message delay apart.
  formula({ x, delay }) {
    const delayMs = delay === 'slow' ? 100 : 10;
    const percent = x <= delayMs ? 100 : Math.round(100 * (1 - (1 - delayMs / x) ** 2));
    return { status: percent > RARE_PERCENT ? ('degraded' as const) : ('ok' as const), percent };
  },
  plots: [{ title: 'Chance of a split vote', unit: '%', value: ({ percent }) => percent }],
  verdict({ percent }) {
    if (percent === 100)
      return ['The vote is split for certain.', 'Both timeouts end before a request can arrive.'];
    if (percent > RARE_PERCENT)
      return [
        `${percent} % of these elections are split.`,
        'In the others, one request arrives before the second timeout ends.',
      ];
    return [
      `${100 - percent} % of these elections have a winner.`,
      'One request usually arrives before the second timeout ends.',
    ];
  },
  caption:
    'From a formula: two servers are left, and got their last heartbeat together. The vote is split if their timeouts end less than one message delay apart.',
  checks: [
    { at: { x: 0 }, expect: [run.counts('percent', 100)] },
    { at: { x: 200, delay: 'slow' }, expect: [run.counts('percent', 75), run.hasStatus('degraded')] },
    { at: { x: 1000, delay: 'slow' }, expect: [run.counts('percent', 19)] },
    { at: { x: 1000, delay: 'fast' }, expect: [run.counts('percent', 2)] },
  ],
});

export const clusterSize = picture.curve({
  x: {
    label: 'Servers',
    values: [1, 2, 3, 4, 5, 6, 7],
    start: 4,
    format: (count) => formatCount(count, 'server'),
  },
  formula({ x }) {
    const majority = Math.floor(x / 2) + 1;
    return { status: x > majority ? ('ok' as const) : ('degraded' as const), majority, spare: x - majority };
  },
  plots: [{ title: 'Servers that may be down', value: ({ spare }) => spare, references: [3, 5, 7] }],
  tally: ({ majority, spare }) => ({
    text: `${majority} needed, ${spare} to spare`,
    groups: [
      { count: majority, tone: 'stored' },
      { count: spare, tone: 'ok', isHollow: true },
    ],
  }),
  verdict: ({ majority, spare }, { x }) => [
    `With ${formatCount(x, 'server')}, ${spare === 0 ? 'none' : spare} may be down.`,
    `A majority is ${majority}${x % 2 === 0 ? `, so this is no better than ${formatCount(x - 1, 'server')}` : ''}.`,
  ],
  caption: 'From the formula for a majority, more than half of all servers.',
  checks: [
    { at: { x: [3, 4] }, expect: [run.counts('spare', 1)] },
    { at: { x: [5, 6] }, expect: [run.counts('spare', 2)] },
  ],
});

const DEAF_FROM_US = 2500 * ms;

/** From some time on, no message reaches this server. Its own messages still arrive. */
const deafen = (to: string, knobs: Readonly<Record<string, boolean>>): Variant => ({
  ...clearWinner,
  knobs: { ...knobs, latency, down: 0 },
  script: [
    {
      at: DEAF_FROM_US,
      command: cut(['S1', 'S2', 'S3'].filter((from) => from !== to).map((from) => ({ from, to }))),
    },
  ],
});

export const preVote = picture.timeline({
  runs: { 'Plain Raft': deafen('S3', {}), 'With Pre-Vote': deafen('S3', { 'pre-vote': true }) },
  lanes: ['S1', 'S3'],
  from: 2000 * ms,
  until: 4700 * ms,
  messages: {
    RequestVote: (sent) => (sent.from === 'S3' ? `vote? term ${getTerm(sent)}` : null),
    PreVote: ({ from }) => (from === 'S3' ? 'could I win?' : null),
    PreVoted: ({ from }) => (from === 'S1' ? 'no' : null),
  },
  bands: (facts) => [
    ...getLeaderBands(facts).slice(0, 1),
    { text: 'steps down', tone: 'plain', row: 'S1', from: stepDown, isSolid: true },
    { text: 'receives nothing', tone: 'fault', row: 'S3', from: DEAF_FROM_US },
  ],
  verdict: (facts, _, plain) => [
    facts.number('interruptions') === 0 ? 'With Pre-Vote, S1 keeps leading.' : 'S1 steps down in both runs.',
    `Without it, S3 makes S1 step down, and drives the term up to ${plain.number('highest term')} within 9 s.`,
  ],
  caption: 'S3 never hears a reply, so it can’t win in either run. S2 isn’t drawn.',
  checks: [
    {
      of: 'Plain Raft',
      expect: [run.violates('a working leader stays'), run.has({ ...elected, node: 'S3' }, 0)],
    },
    { of: 'With Pre-Vote', expect: [run.counts('highest term', 1), run.hasStatus('ok')] },
  ],
});

export const checkQuorum = picture.timeline({
  controls: { isOn: control.toggle('CheckQuorum', true) },
  variant: ({ isOn }) => deafen('S1', { 'pre-vote': true, 'check-quorum': isOn }),
  lanes: ['S1', 'S2', 'S3'],
  isToScale: true,
  from: 2000 * ms,
  until: 8800 * ms,
  messages: {
    AppendEntries: (sent) => (isBetween(sent, 'S1', 'S2') && sent.from === 'S1' ? '' : null),
  },
  bands: (facts) => getLeaderBands(facts),
  notes: (facts) => [
    {
      at: DEAF_FROM_US,
      row: 'S1',
      title: 'S1 stops receiving.',
      text: 'Its heartbeats still arrive.',
      tone: 'fault',
    },
    ...facts
      .effects<TermAndVote>('term and vote')
      .filter(({ node, at }) => node === 'S1' && at > DEAF_FROM_US)
      .slice(0, 1)
      .map(({ at }) => ({ at, row: 'S1', title: 'S1 steps down.', text: 'No majority has answered.' })),
  ],
  verdict: (facts) =>
    facts.number('elections won') > 1
      ? ['The others elect a leader that works.', 'S1’s heartbeats stop, so their timeouts can run out.']
      : ['S1 leads on, and can do no work.', 'It hears no reply, and its heartbeats prevent an election.'],
  caption:
    'The arrows are S1’s heartbeats. Switch CheckQuorum off, and they never stop. Pre-Vote is on in both runs.',
  checks: [
    { at: { isOn: true }, expect: [run.counts('elections won', 2), run.hasStatus('ok')] },
    {
      at: { isOn: false },
      expect: [run.counts('elections won', 1), run.violates('a leader has a majority')],
    },
  ],
});

export const endlessElections = still({
  checks: [
    {
      quote: 'S2 and S3 start one election after another.',
      expect: [
        ...['S2', 'S3'].map((from) =>
          run.has({ type: 'sent', kind: 'RequestVote', from, to: 'S1' }, { atLeast: 2 }),
        ),
        run.hasFacts({ leader: null }),
      ],
    },
    {
      quote: 'Each has only its own vote: one dot of three.',
      expect: [
        ...['S2', 'S3'].map((node) =>
          now.node(node, { state: { role: 'candidate', votes: [node], members: ['S1', 'S2', 'S3'] } }),
        ),
      ],
    },
  ],
});
