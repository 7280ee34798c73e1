import {
  between,
  CRASHES,
  crash,
  crashInHandler,
  cut,
  delay,
  type Exercise,
  findFirst,
  oneWay,
  pause,
  range,
  schedule,
  withCalls,
  withEvidence,
} from '../../model/author';

type Grant = { token: number; holder: string; untilMs: number };
type Line = { text: string; token: number };

const LEASE_MS = 1000;

const lateWrite = delay(oneWay(['w1'], ['store']), 2000, 110, 400);

export default {
  title: 'Fence a store',
  summary: 'Stop a worker whose lease has expired from overwriting its successor’s work.',
  difficulty: 'medium',
  task: [
    'Two workers save texts in a shared file. A worker must first get a lease from the lock service, which Faultline runs. Each lease has a token, and a later lease has a larger one.',
    'A worker can pause, or its message can be late, until its lease has expired. You write the workers and the store. Make sure that an older lease never writes after a newer one has. Writing a text twice is allowed.',
  ],
  nodes: [
    { id: 'w1', label: 'Worker 1', icon: 'server' },
    {
      id: 'lock',
      label: 'Lock service',
      icon: 'lock',
      service: {
        acquire: {
          description:
            'Replies `{ token }` with a new lease of 1 s, or `null` while the other worker holds one. The holder gets a new token.',
          handle(_, lock) {
            const last = lock.list<Grant>('leases').at(-1);
            if (last && last.holder !== lock.from && lock.nowMs < last.untilMs) return null;
            const token = (last?.token ?? 0) + 1;
            lock.append('leases', { token, holder: lock.from, untilMs: lock.nowMs + LEASE_MS });
            return { token };
          },
        },
      },
    },
    { id: 'store', label: 'Store', icon: 'database' },
    { id: 'w2', label: 'Worker 2', icon: 'server' },
  ],
  links: [
    ['w1', 'lock'],
    ['w2', 'lock'],
    ['w1', 'store'],
    ['w2', 'store'],
  ],
  calls: [
    [100, 'w1', 'save', { text: 'draft' }],
    [1700, 'w2', 'save', { text: 'review' }],
    [3400, 'w1', 'save', { text: 'final' }],
  ],
  extraCalls: [
    ['w1', 'save', { text: 'notes' }],
    ['w2', 'save', { text: 'summary' }],
    ['w2', 'save', { text: 'index' }],
  ],
  handlers: [
    {
      usage: "node.on('save', ({ text }) => …)",
      description: 'Called on `w1` and `w2`. Return when the text is in the file.',
    },
  ],
  outputs: {
    file: {
      nodes: ['store'],
      label: 'File',
      writer: {
        method: 'write',
        shape: { text: 'string', token: 'number' },
        description: 'Appends a text, with the token of the lease that it was sent under. Only on `store`.',
      },
      format: ({ text, token }: Line) => `${text}, token ${token}`,
    },
    leases: {
      nodes: ['lock'],
      label: 'Leases',
      format: ({ token, holder }: Grant) => `token ${token} to ${holder}`,
    },
  },
  faults: ['drop', 'delay', 'cut', 'heal', 'pause', 'resume', ...CRASHES],
  schedules: [
    schedule('a late write', lateWrite),
    schedule('a late write and a crash of the store', lateWrite, crash('store', 2000, 2050)),
    schedule('a partition of 3 s', cut(between(['w1'], ['store']), 50, 3050)),
    schedule('a partition of 20 s', cut(between(['w1'], ['store', 'lock']), 50, 20_050)),
    schedule('a worker that pauses while its lease is granted', pause('w1', 110, 2200)),
    ...range(3).map((effects) =>
      schedule(
        'a late write and a crash during a write',
        lateWrite,
        cut(between(['w1'], ['lock']), 200, 3000),
        crashInHandler('store', effects, 1700, 1900),
      ),
    ),
    schedule('a partition of 90 s', cut(between(['w1'], ['store']), 50, 90_050)),
    withCalls(
      schedule('a dozen saves'),
      'w1',
      'save',
      range(12).map((i) => ({ text: `part ${i}` })),
    ),
  ],
  safety: {
    'No stale write': {
      description: 'No write has a smaller token than an earlier write.',
      findViolation(run) {
        const lines = run.getOutputs<Line>('file');
        return findFirst(lines, (line, i) => {
          const { text, token } = line.value;
          const previous = lines[i - 1]?.value.token ?? 0;
          return (
            token < previous &&
            withEvidence(`“${text}” was written with token ${token}, after token ${previous}.`, line)
          );
        });
      },
    },
    'Real leases': {
      description: 'Each write has a user’s text, and a token that the worker with that text was given.',
      findViolation: (run) =>
        findFirst(run.getOutputs<Line>('file'), ({ value: { text, token }, order }) => {
          const call = run.getCalls<{ text: string }>().find(({ value }) => value.text === text);
          if (!call) return `The file has “${text}”, which no user saved.`;
          const isGranted = run
            .getOutputs<Grant>('leases')
            .some(
              (grant) =>
                grant.value.token === token && grant.value.holder === call.node && grant.order < order,
            );
          return (
            !isGranted && `“${text}” has token ${token}, which ${run.getName(call.node)} was never given.`
          );
        }),
    },
    'Saved means written': {
      description: 'When `save` returns, the text is in the file.',
      findViolation: (run) =>
        findFirst(
          run.getCalls<{ text: string }>(),
          ({ value: { text }, answer }) =>
            answer &&
            !run
              .getOutputs<Line>('file')
              .some(({ value, order }) => value.text === text && order < answer.order) &&
            `'save' returned, but “${text}” wasn’t in the file.`,
        ),
    },
  },
  liveness: {},
  hints: [
    'A worker can check its lease, and then pause. Only the store can make the decision at the moment of the write.',
    'The store must reject a token that is smaller than one that it has accepted. The worker then needs a new lease.',
    'The store can crash. The last entry of `file.list()` has the highest token, and survives.',
  ],
  explanation: [
    'The token is a fencing token. The store compares it with the highest one that it has accepted, so it needs no clock and never asks the lock service.',
    'The highest token must be as durable as the data. Here it is saved in the same write. A rejected worker gets a new lease, because retrying with the old token could never succeed.',
  ],
} satisfies Exercise;
