import { definePuzzles, goal, invoke, ms, not, now, run, say, second, withoutNodes } from '#/course/author';
import scenario from './scenario';

const withoutDoor = withoutNodes(scenario, 'door');
const knobs = { sort: 'number', 'payment-clock': 0 };
/** Both orders wait between Shop and Payment. */
const network = { holds: ['job', 'notify'], untilUs: 2 * second, opening: ['wait', 'wait'] };

const hasCounter = (node: string, number: number) => now.node(node, { state: { number } });
const hasSent = run.has({ type: 'sent', kind: 'notify' });

export default definePuzzles(
  {
    kind: 'break',
    id: 'count-to-six',
    title: 'Make Kitchen count to 6',
    rules:
      'Two orders go from Shop to Payment to Kitchen, carrying the sender’s counter. The receiver takes the larger of that and its own counter, adds 1, and logs this <Term>Lamport timestamp</Term>. Get Kitchen’s counter to 6. You choose which order arrives first.',
    concept: 'Lamport timestamp',
    hints: [
      'The receiver takes the larger counter, and adds 1. What happens if a small counter arrives after a large one?',
      'One order can overtake the other, and there are two links on which that can happen.',
    ],
    scenario: withoutDoor,
    variant: { knobs },
    network,
    goals: [goal('Kitchen’s counter is 6', 'Kitchen didn’t count to 6', hasCounter('kitchen', 6))],
    outcomes: [
      {
        when: [hasCounter('kitchen', 6)],
        decidedBy: [{ type: 'delivered', kind: 'job', to: 'kitchen' }],
        text: 'Two overtakes made Kitchen count to 6',
        status: 'ok',
      },
      {
        when: [run.counts('lines', 6)],
        decidedBy: [{ type: 'delivered', kind: 'job', to: 'kitchen' }],
        text: 'Longest chain: {number of kitchen} lines, not 6',
        status: 'ok',
      },
      {
        when: [run.counts('lines', { atMost: 5 })],
        text: 'An order never reached Kitchen',
        status: 'degraded',
      },
    ],
    explanations: [
      say(
        'You put all six lines into one chain: each follows the last on the same server, or through a message. A Lamport timestamp counts the longest such chain, not time. You reordered messages twice, and causes still sort before effects.',
      ),
    ],
    deadEnds: [
      say(
        'Payment got the smaller number first, so it will reach only 3. Kitchen can add only 2 to that.',
        hasCounter('payment', 2),
      ),
      say(
        'Kitchen is at 4, and the pizza will bring only a 4. So Kitchen will end at 5.',
        hasCounter('kitchen', 4),
      ),
    ],
  },
  {
    kind: 'break',
    id: 'door-four',
    title: 'Give Door’s line the timestamp 4',
    rules:
      'Two orders go from Shop to Payment to Kitchen. Each log line gets the largest timestamp that its server has seen, plus 1. After both are cooked, Door logs “opened” for a guest. Give that line a 4. You deliver the messages, and may send Door Kitchen’s counter once.',
    concept: 'Concurrent events',
    hints: [
      'Door knows only what a message tells it. Which number must Door receive, to log a 4?',
      'Kitchen doesn’t have to finish both orders before it sends its counter.',
    ],
    scenario: { ...scenario, workload: withoutDoor.workload ?? [] },
    variant: {
      knobs,
      script: [
        {
          when: { type: 'persisted', node: 'kitchen', nth: 2 },
          afterUs: 500 * ms,
          command: invoke('door', 'open', 'door'),
        },
      ],
    },
    network: {
      ...network,
      actions: [
        { id: 'send', label: 'Send Kitchen’s counter', commands: [invoke('kitchen', 'notify', 'door')] },
      ],
    },
    goals: [goal('“opened” has the timestamp 4', 'Door didn’t log a 4', run.counts('number of door', 4))],
    outcomes: [
      {
        when: [run.counts('number of door', 4)],
        decidedBy: [{ type: 'delivered', kind: 'notify' }],
        text: 'Door last heard 3, so it also logged a 4',
        status: 'ok',
      },
      { when: [run.counts('number of door', 1)], text: 'Door was at 0, so it logged 1', status: 'ok' },
      {
        when: [run.counts('number of door', { atLeast: 5 })],
        decidedBy: [{ type: 'delivered', kind: 'notify' }],
        text: 'Door heard a number above 3, and logged {number of door}',
        status: 'ok',
      },
      { when: [run.counts('lines', { atMost: 6 })], text: 'The door hasn’t opened', status: 'degraded' },
    ],
    explanations: [
      say(
        'The door opened half a second after the taco was cooked, yet both lines have a 4. No chain of messages leads from one to the other: they count as concurrent. For such events, Lamport timestamps don’t tell you which came first.',
      ),
    ],
    deadEnds: [
      say(
        'No number reached Door before it opened, so the last event of all got a 1.',
        hasCounter('door', 1),
      ),
      say('Kitchen sent a 0, so Door will log a 1.', hasSent, hasCounter('kitchen', 0)),
      say(
        'Kitchen is at 4 already. If it sends that number, Door will log a 5.',
        not(hasSent),
        hasCounter('kitchen', 4),
      ),
      say(
        'Payment is at 3, so Kitchen will jump to 4 or more. Door would add 1 to that.',
        hasCounter('payment', 3),
      ),
    ],
  },
);
