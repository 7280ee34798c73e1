import {
  anyOf,
  breaks,
  crash,
  definePuzzles,
  goal,
  keyMoment,
  lose,
  message,
  ms,
  not,
  now,
  run,
  say,
  sliderChoice,
  used,
  type Variant,
  withoutNodes,
} from '#/course/author';
import {
  deadVerdict,
  hasFalseAlarm,
  hasMiss,
  hasMonitorCrashed,
  hasServerCrashed,
  isAccused,
  isFound,
  lateOrders,
  lostWork,
  orderStop,
  raisesFalseAlarm,
  SERVERS,
  timeoutOf,
} from './conditions';
import scenario, { withOrders } from './scenario';
import timeline, { longTimeline, orderTimeline } from './timeline';

const isCalledDead = (server: string) =>
  now.node('monitor', { state: { peers: { [server]: { isDead: true } } } });
const hasCrashed = now.node('A', { status: 'crashed' });
const hasAnsweredLast = (server: string) =>
  now.node('monitor', { state: { peers: { [server]: { unanswered: 0 } } } });
const isFoundLate = not(isFound, run.counts('secondsSinceCrash', { atMost: 3 }));

const DROP_REASONS = ['cut', 'lost', 'dropped manually', 'receiver down'];
const losesMessage = (server: string, reason?: string) =>
  anyOf(
    ...[{ from: server }, { to: server }].map((end) =>
      run.has({ type: 'dropped', ...end, ...(reason && { reason }) }),
    ),
  );
/** The server of the first false alarm lost messages for these reasons alone, and its link had no delay. */
const isSilencedBy = (...reasons: string[]) =>
  SERVERS.map((server) => {
    const others = DROP_REASONS.filter((reason) => !reasons.includes(reason));
    return not(
      isAccused(server),
      anyOf(used(`delay ${server}`), ...others.map((reason) => losesMessage(server, reason))),
    );
  });
const isOnlyLate = SERVERS.map((server) => not(isAccused(server), losesMessage(server)));
const falseAlarm = {
  status: 'degraded',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'Dead? Really?' },
} as const;

const noFaults = { down: 0, frozen: 0, unplugged: 0 };
const missesAtMost = (count: number) =>
  SERVERS.map((server) => run.has(timeoutOf(server), { atMost: count }));
const findsCrash = keyMoment(
  { after: deadVerdict },
  'Server A has been down for {secondsSinceCrash} s, and is now declared dead.',
  hasCrashed,
  isFound,
);
const wakesInTime = keyMoment(
  { after: { type: 'resumed' } },
  'B wakes up before the monitor has declared it dead.',
  not(hasFalseAlarm),
);
const stuckOrders = { number: 'stuckOrders', label: 'Stuck orders', atMost: 3 };
const needlessRestarts = { number: 'falseAlarms', label: 'Restarts', atMost: 0 };

/** A choice of how long a silence may last. The monitor asks twice per second. */
const chooseSilence = (label: string, getVariant: (missedAnswers: number) => Variant) => ({
  label,
  start: '3-s',
  options: [1, 3, 5].map((seconds) => ({
    id: `${seconds}-s`,
    label: `${seconds} s`,
    variant: getVariant(2 * seconds),
  })),
});

export default definePuzzles(
  {
    kind: 'live',
    id: 'fool-the-monitor',
    title: 'Fool the monitor',
    situation:
      'A monitor asks three servers twice per second: are you there? After 3 missed answers in a row, it declares a server dead.',
    rules: 'Get a running server declared dead.',
    concept: 'False alarm',
    hints: [
      'The monitor never sees the servers. What does it see?',
      'Leave a server running, but stop or delay its answers.',
    ],
    scenario: { ...scenario, tryStartUs: 0, stop: { atUs: 2050 * ms }, playbackUsPerSecond: 240 * ms },
    variant: { seed: 9, knobs: { ...noFaults, limit: 3 } },
    healthy: 'Each “?” gets a heart as its answer, so the monitor calls all three servers alive.',
    slider: 'lost',
    timeline,
    settleUs: 2000 * ms,
    goal: [hasFalseAlarm],
    solution: ['cut monitor B'],
    outcomes: [
      {
        when: [run.counts('falseAlarms', 1)],
        text: 'Server {falseAlarmServer} was declared dead while alive',
        ...falseAlarm,
      },
      { when: [hasFalseAlarm], text: 'The monitor raised {falseAlarms} false alarms', ...falseAlarm },
      { when: [isFound], text: 'The monitor was right', status: 'ok' },
      { when: [hasMonitorCrashed], text: 'The monitor crashed', status: 'degraded' },
      { when: [run.counts('declared', 0)], text: 'No server was declared dead', status: 'ok' },
    ],
    explanations: [
      say('A server that is cut off is just as silent as a server that has crashed.', ...isSilencedBy('cut')),
      say(
        'An answer that comes after the next question counts as missed. Slow looks the same as dead.',
        ...isOnlyLate,
      ),
      say(
        'Messages were lost 3 times in a row. To the monitor, that looks like a crash.',
        ...isSilencedBy('cut', 'lost', 'dropped manually'),
      ),
      say('The monitor missed 3 answers in a row, and it can’t see why.'),
    ].map((reason) => ({ ...reason, keyMoment: raisesFalseAlarm })),
    misses: [
      say('A crashed server really is dead. Can you cause the same silence without a crash?', isFound),
      say(
        'While the monitor is down, it counts no missed answers, so it declares no server dead.',
        hasMonitorCrashed,
      ),
      say(
        'A real crash went unreported: the server was back before it had missed 3 answers.',
        hasServerCrashed,
      ),
      say('Every answer came in time. The monitor must miss 3 in a row from one server.', not(hasMiss)),
      say('No server missed more than 1 answer, and “dead” takes 3 in a row.', ...missesAtMost(1)),
      say('No server missed more than 2 answers in total, and “dead” takes 3 in a row.', ...missesAtMost(2)),
      say(
        'Messages were lost, but an answer always got through in time to set the count back to 0.',
        run.has({ type: 'dropped' }),
      ),
      say(
        'Too few answers were late enough: one that comes before the next question sets the count back to 0.',
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'set-the-limit',
    replaces: ['slow-or-dead', 'tune-the-monitor'],
    title: 'Find the crash, with no false alarm',
    situation:
      'A monitor keeps asking three servers if they are there. After too many missed answers in a row, it declares a server dead.',
    rules:
      'Find A’s crash within 3 s. But raise no false alarm when B pauses for 2 s, or when 3 of C’s answers in a row get lost.',
    concept: 'Detection time or accuracy',
    hints: [
      'Multiply your two settings. That is about how long a server can be silent before it is declared dead.',
      'You need more than 3 missed answers, and they must fit into 3 s. How often must you ask?',
    ],
    scenario: { ...scenario, tryStartUs: 0, stop: { atUs: 5050 * ms }, playbackUsPerSecond: 900 * ms },
    variant: { knobs: noFaults },
    timeline: longTimeline,
    choices: [
      {
        label: 'Ask every',
        start: 'every-1000',
        options: [500, 1000, 2000].map((intervalMs) => ({
          id: `every-${intervalMs}`,
          label: `${intervalMs / 1000} s`,
          variant: { params: { intervalUs: intervalMs * ms } },
        })),
      },
      sliderChoice('“Dead” after', [1, 2, 3, 4, 5, 6, 7, 8], 3, (limit) => [
        `${limit} missed`,
        { knobs: { limit } },
      ]),
    ],
    trials: [
      {
        title: 'A crashes',
        variant: { knobs: { down: 60 } },
        outcomes: [
          { when: [not(isFound)], text: 'Not found after 4 s', status: 'degraded' },
          { when: [isFoundLate], text: 'Found after {secondsSinceCrash} s', status: 'degraded' },
          { when: [isFound], text: 'Found in {secondsSinceCrash} s', status: 'ok' },
        ],
        failures: [
          say(
            'At this rate, {limit} missed answers take more than 3 s. Meanwhile, the shop relies on a dead server.',
            isFoundLate,
          ),
        ],
        success: 'The monitor found A’s crash in {secondsSinceCrash} s.',
        keyMoments: [
          findsCrash,
          keyMoment(
            4000 * ms,
            'Server A has been down for 3 s, and still isn’t declared dead.',
            hasCrashed,
            not(isFound),
          ),
        ],
      },
      {
        title: 'B pauses',
        variant: { knobs: { frozen: 2 } },
        failures: [
          say(
            'B only paused, but the monitor gave up before B could answer. It must wait for more than 2 s.',
            hasFalseAlarm,
          ),
        ],
        success: 'B answered again before the monitor reached its limit.',
        keyMoments: [raisesFalseAlarm, wakesInTime],
      },
      {
        title: 'Answers lost',
        variant: { script: [1, 2, 3].map((nth) => lose(message('C', 'monitor', 'answer', nth), 95 * ms)) },
        failures: [
          say(
            'C answered every question. But 3 answers in a row got lost, and your limit is {limit}.',
            hasFalseAlarm,
          ),
        ],
        success: 'Your limit is {limit} missed answers, so 3 lost answers caused no false alarm.',
        keyMoments: [
          raisesFalseAlarm,
          keyMoment(
            { after: { ...timeoutOf('C'), nth: 3 } },
            'The monitor has missed 3 of C’s answers, and keeps waiting.',
            not(hasFalseAlarm),
          ),
        ],
      },
    ],
    outcomes: [
      { when: [hasFalseAlarm], text: 'False alarm', ...falseAlarm },
      { when: [not(hasFalseAlarm)], text: 'No false alarm', status: 'ok' },
    ],
    explanation:
      'Ask often, and allow several misses: that tolerates both the pause and the 3 losses. But a pause of 4 s would still cause a false alarm. No setting tells slow from dead. You only choose how long to wait.',
  },
  {
    kind: 'break',
    id: 'wrong-verdicts',
    title: 'Make both verdicts wrong',
    situation:
      'A monitor asks servers A and B three times if they are there. Two missed answers in a row mean “dead”. An answer to the latest question means “alive”.',
    rules:
      'First get server A declared “dead”. Only then can you crash it. Then make the monitor call the crashed A “alive”, and the running B “dead”.',
    concept: 'Unreliable failure detector',
    hints: [
      'The monitor never sees the servers. It sees only the answers that you deliver.',
      'A crashed server sends nothing new. But what about an answer that is already on its way?',
    ],
    scenario: withoutNodes(scenario, 'C'),
    variant: { knobs: { limit: 2 } },
    network: {
      holds: ['answer'],
      keepsLatest: ['answer'],
      untilUs: 1500 * ms,
      opening: ['wait'],
      actions: [{ id: 'crash', label: 'Crash A', commands: [crash('A')], when: [isCalledDead('A')] }],
    },
    goals: [
      goal(
        'A: crashed, but “alive”',
        'Server A isn’t both crashed and “alive”',
        hasCrashed,
        not(isCalledDead('A')),
        now.node('monitor', { state: { peers: { A: { silentUs: 0 } } } }),
      ),
      goal('B: running, but “dead”', 'B isn’t called “dead”', isCalledDead('B')),
    ],
    outcomes: [
      {
        when: [hasCrashed, not(isCalledDead('A')), isCalledDead('B'), hasAnsweredLast('A')],
        decidedBy: [{ type: 'delivered', kind: 'answer', from: 'A' }],
        text: 'Fooled by A’s old answer and B’s silence',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'Both are wrong!' },
        status: 'degraded',
      },
      {
        when: [hasCrashed, isCalledDead('A'), isCalledDead('B')],
        text: 'Wrong about B, right about A',
        status: 'degraded',
      },
      {
        when: [hasCrashed, isCalledDead('A')],
        text: 'The monitor found the crash',
        status: 'ok',
      },
      {
        when: [hasCrashed, not(isCalledDead('B'))],
        text: 'Wrong about A, right about B',
        status: 'degraded',
      },
      {
        when: [not(hasCrashed), anyOf(isCalledDead('A'), isCalledDead('B'))],
        text: 'A false alarm, but no crash',
        status: 'degraded',
      },
      {
        when: [not(hasCrashed)],
        text: 'Both run, and neither is “dead”',
        status: 'ok',
      },
    ],
    explanations: [
      say(
        'B answered every question, but its answers didn’t reach the monitor: silence doesn’t prove a crash. Server A’s last answer arrived after A had crashed: a heartbeat proves only that a server was running when it sent it.',
      ),
    ],
    deadEnds: [
      say(
        'B’s answer reset its count. B can’t miss two answers before the monitor also misses an answer from A.',
        hasCrashed,
        hasAnsweredLast('B'),
      ),
      say(
        'The monitor has asked a new question, and A can’t answer it. Older answers no longer count.',
        hasCrashed,
        isCalledDead('A'),
        now.node('monitor', { timers: [{}, {}, {}] }),
      ),
      say('Server A crashed too early. You still needed its answer to question 3.', hasCrashed),
      say(
        'B’s answer reset its count. Too few questions are left for B to miss two answers.',
        hasAnsweredLast('B'),
      ),
      say(
        'Server A is “alive”, so you can’t crash it. Too few questions are left for A to miss two answers.',
        hasAnsweredLast('A'),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'act-on-silence',
    title: 'Act without knowing',
    situation:
      'A monitor sends pizza orders to three servers. If a server is silent, the monitor can stop its orders until it answers, and can restart it. A restart destroys work in progress.',
    rules: 'When A crashes, let at most 3 orders get stuck. When B only pauses for 4 s, don’t restart it.',
    concept: 'Readiness and liveness checks',
    hints: [
      'At first, the pause and the crash look the same. Which action does no harm if the server comes back?',
    ],
    scenario: { ...scenario, playbackUsPerSecond: 800 * ms },
    variant: withOrders,
    timeline: orderTimeline,
    choices: [
      chooseSilence('Restart after', (limit) => ({ knobs: { limit } })),
      chooseSilence('Stop orders after', (readinessLimit) => ({ params: { readinessLimit } })),
    ],
    trials: [
      {
        title: 'A crashes',
        variant: { knobs: { down: 60 } },
        limits: [stuckOrders],
        outcomes: [
          {
            when: [breaks(stuckOrders)],
            text: '{stuckOrders} orders got stuck',
            status: 'degraded',
            reaction: lateOrders,
          },
          { when: [not(breaks(stuckOrders))], text: 'Only {stuckOrders} orders got stuck', status: 'ok' },
        ],
        failures: [
          say(
            'The monitor kept sending orders to A while it waited. Does it have to be sure before it acts?',
            breaks(stuckOrders),
          ),
        ],
        success: 'The orders to A stopped after 1 s, and the restart brought A back.',
        keyMoments: [
          keyMoment(
            { after: orderStop },
            'Server A gets no more orders, but {stuckOrders} are already stuck there.',
            hasCrashed,
            run.counts('stuckOrders', { atLeast: 2 }),
          ),
        ],
      },
      {
        title: 'B pauses',
        variant: { knobs: { frozen: 4 } },
        limits: [needlessRestarts],
        outcomes: [
          { when: [hasFalseAlarm], text: 'B was restarted', status: 'degraded', reaction: lostWork },
          { when: [not(hasFalseAlarm)], text: 'B wasn’t restarted', status: 'ok' },
        ],
        failures: [
          say(
            'B would have continued by itself, but the restart destroyed its work in progress. You can’t undo that.',
            breaks(needlessRestarts),
          ),
        ],
        success:
          'B woke up before its restart was due, so it kept its work. Its stuck orders were only late.',
        keyMoments: [raisesFalseAlarm, wakesInTime],
      },
    ],
    explanation:
      'Stopping orders is easy to undo, so do it soon, even if the server is only slow. A restart can’t be undone, so do it late. Choose each limit by what a false alarm costs.',
  },
);
