import {
  between,
  cut,
  delay,
  type Exercise,
  findFirst,
  NETWORK_FAULTS,
  oneWay,
  type PlannedCall,
  type RunFacts,
  range,
  schedule,
  withEvidence,
} from '../../model/author';

const IDS = ['a', 'b', 'c'];

const isolate = (id: string) =>
  between(
    [id],
    IDS.filter((other) => other !== id),
  );

/**
 * One server misses a write, and then gets a write of the value that it still has. The other server has only the
 * write in between, so only the versions tell which value is newer.
 */
const RESTORED_VALUE_SCHEDULES = [0, 7].flatMap((value) =>
  (['bc', 'cb'] as const).map(([first = '', second = '']) => ({
    ...schedule(
      'a write that restores an earlier value',
      cut(between(['a'], [first]), 450, 950),
      cut(between(['a'], [second]), 950, 4000),
      cut(between(['a'], [first]), 1450, 4000),
    ),
    calls: [
      [100, 'a', 'write', value],
      [500, 'a', 'write', 3],
      [1000, 'a', 'write', value],
      [1500, first, 'read'],
      [1800, second, 'read'],
    ] satisfies PlannedCall[],
  })),
);

/** Tells the calls that contradict each other in the order in which they started. */
function explainNonLinearizable(run: RunFacts) {
  const calls = run.findNonLinearizableCalls();
  const last = calls.findLast(({ name }) => name === 'read');
  if (!last) return null;
  const sentences = calls.map(({ node, name, value, answer, order }, i) => {
    const isAfterPrevious = (calls[i - 1]?.answer?.order ?? Number.POSITIVE_INFINITY) < order;
    const connective = isAfterPrevious ? 'Then ' : 'Meanwhile, ';
    const start = i === 0 ? '' : connective;
    const hasReturned = answer && answer.order < last.order;
    const action =
      name === 'read' ? `read ${answer?.value}` : `${hasReturned ? 'wrote' : 'started to write'} ${value}`;
    return `${start}${run.getName(node)} ${action}.`;
  });
  return withEvidence(`${sentences.join(' ')} A single copy can’t do that.`, last);
}

export default {
  title: 'Build a quorum register',
  summary: 'Keep one value on three servers, so that it behaves like a single copy.',
  difficulty: 'hard',
  task: [
    'Three servers each hold a copy of one number, which starts at 0. Users write on `a` only, and read on any server.',
    'Make reads and writes linearizable: once a write has returned, or a read has returned its value, no later read may return an older value. Two servers must keep working while the third is cut off.',
  ],
  nodes: IDS.map((id) => ({ id, label: id.toUpperCase(), icon: 'database' })),
  calls: [
    [100, 'a', 'write', 7],
    [400, 'b', 'read'],
    [550, 'c', 'read'],
    [1000, 'a', 'write', 3],
    [1005, 'b', 'read'],
    [1090, 'c', 'read'],
    [1300, 'c', 'read'],
    [1450, 'b', 'read'],
    [1700, 'a', 'read'],
  ],
  extraCalls: [9, 0, 7, 12, 5, 20, 1, 8, 15, 4].flatMap((value, i) => [
    ['a', 'write', value] as const,
    [i % 2 === 0 ? 'b' : 'c', 'read'] as const,
    [IDS[i % 3] ?? 'a', 'read'] as const,
  ]),
  handlers: [
    { usage: "node.on('write', (value) => …)", description: 'Called on `a` with a number.' },
    { usage: "node.on('read', () => …)", description: 'Called on any server. Return the number.' },
  ],
  outputs: {},
  history: { object: 'register', initial: 0 },
  faults: NETWORK_FAULTS,
  schedules: [
    ...IDS.map((id) => schedule(`${id.toUpperCase()} cut off forever`, cut(isolate(id), 50))),
    schedule(
      'A cut off after its first write',
      cut(between(['a'], ['c']), 50),
      cut(between(['a'], ['b']), 350),
    ),
    schedule('A cut off during a write', cut(between(['a'], ['c']), 50), cut(between(['a'], ['b']), 1045)),
    schedule(
      'a write that only one reader sees',
      cut(oneWay(['a'], ['b']), 999, 1004),
      cut(between(['a'], ['c']), 999, 3000),
      cut(between(['b'], ['c']), 999, 1088),
    ),
    {
      ...schedule('a dozen writes'),
      calls: range(12).flatMap((i): PlannedCall[] => [
        [300 * i, 'a', 'write', i],
        [300 * i + 100, i % 2 === 0 ? 'b' : 'c', 'read'],
      ]),
    },
    {
      ...schedule(
        'a newer write that arrives during a read',
        cut(oneWay(['a'], ['b']), 50, 490),
        delay(oneWay(['c'], ['b']), 250, 390, 460),
        cut(oneWay(['a'], ['c']), 450, 3000),
        cut(oneWay(['a'], ['b']), 600, 3000),
      ),
      calls: [
        [100, 'a', 'write', 7],
        [400, 'b', 'read'],
        [500, 'a', 'write', 3],
        [1000, 'b', 'read'],
      ],
    },
    {
      ...schedule('a write that waits for 90 s', cut(isolate('a'), 50, 90_000)),
      calls: [
        [100, 'a', 'write', 7],
        [89_000, 'b', 'read'],
        [89_000, 'c', 'read'],
      ],
    },
    schedule('a partition of 20 s', cut(isolate('a'), 50, 20_050)),
    schedule('a partition of 90 s', cut(isolate('b'), 50, 90_050)),
    ...RESTORED_VALUE_SCHEDULES,
  ],
  safety: {
    Linearizable: {
      description: 'Each call seems to take effect at one moment between its start and its end.',
      findViolation: (run) =>
        findFirst(
          run.getCalls('read'),
          ({ node, answer }) =>
            answer &&
            typeof answer.value !== 'number' &&
            `'read' on ${run.getName(node)} didn’t return a number.`,
        ) ?? explainNonLinearizable(run),
    },
  },
  liveness: {
    'A majority is enough': {
      harm: 'stuck',
      description: 'A server that can reach one other server answers its calls.',
      requiredIn: 'every-run',
      findViolation: (run) =>
        findFirst(
          run.waiting,
          ({ node, name, running }) =>
            run.reachesMajority(node) &&
            withEvidence(
              `${run.getName(node)} can talk to another server, but '${name}' didn’t return in time.`,
              ...running,
            ),
        ),
    },
  },
  hints: [
    'Give each write a version number. A write may return when two servers have it. Any two pairs of servers overlap, so a read that asks two servers finds it.',
    'A read can see a write that has reached only one server so far. What does the next read see, if it asks the other two?',
    'Before a read returns a value, it must make sure that two servers have that value.',
  ],
  explanation: [
    'This is the single-writer ABD algorithm, named after Attiya, Bar-Noy and Dolev. A write stores a new version on a majority. A read asks a majority, and takes the highest version.',
    'The read then writes that version back to a majority. Without this step, one read could see an unfinished write, and a later read could miss it. Versions also stop a late message from replacing a newer value.',
    'With three servers and one writer, storing the version on the reader’s own server is already enough, because the writer has it too. With five servers, it isn’t.',
  ],
} satisfies Exercise;
