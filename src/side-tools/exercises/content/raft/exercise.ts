import {
  between,
  CRASHES,
  crash,
  crashInHandler,
  cut,
  delay,
  duplicate,
  type Exercise,
  findFirst,
  NETWORK_FAULTS,
  oneWay,
  type PlannedCall,
  type RunFacts,
  range,
  schedule,
  stepClock,
  withEvidence,
} from '../../model/author';

const IDS = ['a', 'b', 'c', 'd', 'e'];
const OTHERS = IDS.slice(1);

const getWins = (run: RunFacts) =>
  run
    .getCalls()
    .flatMap(({ answer, ...call }) => (answer ? { ...call, name: run.getName(call.node), answer } : []));

/** A wins with B and C. E has heard nothing of it, and then reaches only D and one of A's voters. */
const overlapAt = (voter: string) => [
  cut(between(['a'], ['d', 'e']), 50, 700),
  cut(between(['b', 'c'], ['d', 'e']), 50, 700),
  cut(
    between(
      ['e'],
      ['a', 'b', 'c'].filter((id) => id !== voter),
    ),
    750,
    1500,
  ),
];

export default {
  title: 'Elect a leader',
  summary: 'Run Raft’s election, so that no term ever has two leaders.',
  difficulty: 'medium',
  task: [
    'The test calls `campaign` on a server when its election timer fires. The server must then run elections until it wins one, and return the term that it leads. There is no log and there are no heartbeats here.',
    'The starter code has Raft’s rules: a server votes once per term, and three of five votes win. It still elects two leaders for one term, in two different ways. Find both.',
  ],
  nodes: IDS.map((id) => ({ id, label: id.toUpperCase(), icon: 'server' })),
  calls: [
    [100, 'a', 'campaign'],
    [900, 'e', 'campaign'],
    [1700, 'b', 'campaign'],
    [1700, 'd', 'campaign'],
  ],
  extraCalls: ['a', 'c', 'e'].map((id) => [id, 'campaign']),
  handlers: [
    {
      usage: "node.on('campaign', () => …)",
      description: 'Called on any server. Return the term, a whole number, when this server has won it.',
    },
  ],
  outputs: {},
  faults: [...NETWORK_FAULTS, ...CRASHES, 'clock'],
  schedules: [
    schedule('a voter that restarts', ...overlapAt('c'), crash('c', 600, 650)),
    schedule('a leader that restarts', ...overlapAt('a'), crash('a', 600, 650)),
    ...range(3).map((effects) =>
      schedule(
        'a voter that crashes while it votes',
        ...overlapAt('c'),
        crashInHandler('c', effects, 50, 650),
      ),
    ),
    // When a candidate counts votes depends on the code, so they arrive at many different times.
    ...range(16).map((i) =>
      schedule(
        'votes that arrive in a later term',
        delay(oneWay(OTHERS, ['a']), 70 * i, 50, 200),
        cut(oneWay(['a'], OTHERS), 145, 3000),
        cut(oneWay(['e'], ['a']), 850, 3000),
      ),
    ),
    // B and D campaign together. A and C hear B first, E hears D first, and B hears D after D's refusal.
    schedule(
      'a split vote',
      delay(oneWay(['d'], ['a', 'c']), 25, 1690, 1710),
      delay(oneWay(['b'], ['e']), 25, 1690, 1710),
      delay(oneWay(['d'], ['b']), 60, 1690, 1710),
    ),
    schedule(
      'a duplicated vote',
      cut(between(['a', 'b'], ['c', 'd', 'e']), 50, 1600),
      duplicate(oneWay(['b'], ['a']), 50, 1600),
    ),
    schedule('a partition of 20 s', cut(between(['a', 'b'], ['c', 'd', 'e']), 50, 20_050)),
    schedule('two servers down forever', crash('b', 50), crash('c', 50)),
    schedule('two servers down forever', crash('a', 600), crash('d', 600)),
    {
      ...schedule('a server that has missed 100 terms', cut(between(['a'], ['b']), 50)),
      calls: [...range(100).map((i): PlannedCall => [2000 * i, 'b', 'campaign']), [202_000, 'a', 'campaign']],
    },
    schedule('a clock that is an hour fast', stepClock('a', 3_600_000, 50)),
  ],
  safety: {
    'One leader per term': {
      description: 'No two campaigns win the same term.',
      findViolation(run) {
        const wins = getWins(run);
        return findFirst(wins, (win, i) => {
          const { name, answer } = win;
          if (!Number.isInteger(answer.value)) return `'campaign' on ${name} didn’t return a whole number.`;
          const rival = wins.slice(0, i).find((other) => other.answer.value === answer.value);
          return (
            rival && withEvidence(`${rival.name} and ${name} both won term ${answer.value}.`, rival, win)
          );
        });
      },
    },
    'Terms grow': {
      description: 'A campaign that starts after another has been won gets a higher term.',
      findViolation(run) {
        const wins = getWins(run);
        return findFirst(wins, (win) => {
          const { name, order, answer } = win;
          const earlier = wins.find(
            (other) => other.answer.order < order && Number(other.answer.value) > Number(answer.value),
          );
          return (
            earlier &&
            withEvidence(
              `${name} won term ${answer.value} after ${earlier.name} had won term ${earlier.answer.value}.`,
              win,
            )
          );
        });
      },
    },
  },
  liveness: {
    'A majority is enough': {
      harm: 'stuck',
      description: 'A server that can reach two other servers wins in the end.',
      requiredIn: 'every-run',
      findViolation: (run) =>
        findFirst(
          run.waiting,
          ({ node, running }) =>
            run.reachesMajority(node) &&
            withEvidence(
              `${run.getName(node)} can talk to enough servers, but didn’t win in time.`,
              ...running,
            ),
        ),
    },
  },
  hints: [
    'A vote can arrive twice. Count the servers that voted, not the messages.',
    'A server that restarts forgets its vote, and can vote again in the same term. Save the term and the vote before you send anything.',
    'A candidate votes for itself, so it must save that vote too.',
  ],
  explanation: [
    'Any two majorities share a server, and that server votes once per term. So a term has at most one winner. The argument fails if one vote is counted twice, or if a server forgets that it has voted.',
    'Raft therefore writes `currentTerm` and `votedFor` to the disk before it replies. The random wait between elections keeps two candidates from splitting the votes for ever.',
  ],
} satisfies Exercise;
