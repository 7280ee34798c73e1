import {
  driftClock,
  type Exercise,
  findFirst,
  type PlannedCall,
  type RunFacts,
  range,
  schedule,
  stepClock,
  withEvidence,
} from '../../model/author';

type Line = { event: string; text: string; stamp: number };
type Message = { to: string; text: string };

const IDS = ['a', 'b', 'c'];

const findLine = (run: RunFacts, node: string, event: string, text: string) =>
  run
    .getOutputs<Line>('journal')
    .find((line) => line.node === node && line.value.event === event && line.value.text === text);

export default {
  title: 'Stamp events in causal order',
  summary: 'Give every cause a smaller timestamp than its effects, without trusting a clock.',
  difficulty: 'easy',
  task: [
    'Three servers send each other texts, and each writes a journal line when it sends or receives one. Later, an engineer will merge the journals and sort them by `stamp`.',
    'Choose the stamps so that a cause always sorts before its effect. The starter code uses the wall clock, which can jump or run fast. No message is lost or duplicated here.',
  ],
  nodes: IDS.map((id) => ({ id, label: id.toUpperCase(), icon: 'server' })),
  calls: [
    [100, 'a', 'tell', { to: 'b', text: 'order' }],
    [200, 'a', 'tell', { to: 'b', text: 'address' }],
    [300, 'a', 'tell', { to: 'c', text: 'invoice' }],
    [450, 'c', 'tell', { to: 'b', text: 'paid' }],
    [600, 'b', 'tell', { to: 'c', text: 'baked' }],
    [750, 'c', 'tell', { to: 'a', text: 'receipt' }],
    [900, 'a', 'tell', { to: 'b', text: 'thanks' }],
  ],
  extraCalls: [
    ['b', 'tell', { to: 'a', text: 'ready' }],
    ['b', 'tell', { to: 'a', text: 'sorry' }],
    ['c', 'tell', { to: 'a', text: 'refund' }],
  ],
  handlers: [
    {
      usage: "node.on('tell', ({ to, text }) => …)",
      description: "Called on any server. Write a `'send'` line here, and a `'receive'` line on `to`.",
    },
  ],
  outputs: {
    journal: {
      nodes: IDS,
      label: 'Journal',
      writer: {
        method: 'write',
        shape: { event: 'string', text: 'string', stamp: 'number' },
        description:
          "Adds a line to this server’s journal. `event` is `'send'` or `'receive'`, and `stamp` is any number.",
      },
      format: ({ event, text, stamp }: Line) =>
        `${stamp < 1e6 ? stamp : `…${String(stamp).slice(-4)}`} ${event === 'send' ? 'sent' : 'got'} ${text}`,
    },
  },
  faults: ['delay', 'clock'],
  schedules: [
    ...IDS.flatMap((id) => [
      schedule('a clock that is 500 ms slow', stepClock(id, -500, 50)),
      schedule('a clock that is an hour fast', stepClock(id, 3_600_000, 50)),
      schedule('a clock that jumps back', stepClock(id, -500, 520)),
    ]),
    {
      ...schedule('a clock that runs 2% fast', driftClock('a', 20_000, 50)),
      calls: range(12).map(
        (i): PlannedCall => [
          400 * i,
          i % 2 ? 'a' : 'b',
          'tell',
          { to: i % 2 ? 'b' : 'a', text: `text ${i}` },
        ],
      ),
    },
  ],
  safety: {
    'Each line once': {
      description: 'A server writes at most one line for sending a text, and one for receiving it.',
      findViolation: (run) =>
        findFirst(
          run.getOutputs<Line>('journal'),
          ({ node, value: { event, text }, order }) =>
            findLine(run, node, event, text)?.order !== order &&
            `${run.getName(node)} wrote two '${event}' lines for “${text}”.`,
        ),
    },
    'Local order': {
      description: 'On each server, every line has a larger stamp than the line before it.',
      findViolation(run) {
        const lines = run.getOutputs<Line>('journal');
        return findFirst(lines, (line, i) => {
          const { node, value } = line;
          const previous = lines.slice(0, i).findLast((other) => other.node === node)?.value;
          return (
            previous &&
            value.stamp <= previous.stamp &&
            withEvidence(
              `${run.getName(node)} stamped “${previous.text}” with ${previous.stamp}, and then “${value.text}” with ${value.stamp}.`,
              line,
            )
          );
        });
      },
    },
    'Send before receive': {
      description:
        'The line for receiving a text comes after the line for sending it, and has a larger stamp.',
      findViolation: (run) =>
        findFirst(run.getCalls<Message>(), ({ node, value: { to, text } }) => {
          const sent = findLine(run, node, 'send', text);
          const received = findLine(run, to, 'receive', text);
          if (!received) return null;
          if (!sent || sent.order > received.order)
            return `“${text}” was received before its 'send' line was written.`;
          return (
            received.value.stamp <= sent.value.stamp &&
            withEvidence(
              `${run.getName(node)} sent “${text}” with stamp ${sent.value.stamp}, but ${run.getName(to)} received it with stamp ${received.value.stamp}.`,
              sent,
              received,
            )
          );
        }),
    },
  },
  liveness: {
    'Every text arrives': {
      harm: 'lost',
      description: 'Every text gets both of its lines.',
      findViolation: (run) =>
        findFirst(
          run.getCalls<Message>(),
          ({ value: { to, text } }) =>
            !findLine(run, to, 'receive', text) &&
            `${run.getName(to)} wrote no 'receive' line for “${text}”.`,
        ),
    },
  },
  hints: [
    'A stamp needn’t be a time. A counter never goes back.',
    'The receiver’s counter may be far behind the sender’s. Send the stamp along with the text.',
    'On receiving, take the larger of the two counters, and add 1.',
  ],
  explanation: [
    'This is a Lamport clock. Adding 1 for each event orders the events of one server. Taking the maximum on receiving puts each receive after its send.',
    'Every chain of cause and effect consists of these two kinds of steps, so stamps grow along the whole chain. The reverse isn’t true: a smaller stamp doesn’t prove that an event was a cause.',
  ],
} satisfies Exercise;
