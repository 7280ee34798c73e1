import {
  anyOf,
  crash,
  definePuzzles,
  goal,
  lose,
  message,
  ms,
  not,
  now,
  run,
  say,
  second,
  withoutNodes,
} from '#/course/author';
import scenario from './scenario';

const isCalledDead = (server: string) =>
  now.node('monitor', { state: { peers: { [server]: { isDead: true } } } });
const hasCrashed = now.node('A', { status: 'crashed' });
const hasFalseAlarm = run.counts('falseAlarms', { atLeast: 1 });
const hasAnsweredLast = (server: string) =>
  now.node('monitor', { state: { peers: { [server]: { unanswered: 0 } } } });
const isFoundLate = not(run.counts('detectionSeconds', { atMost: 4 }), run.counts('dead', 1));

export default definePuzzles(
  {
    kind: 'defend',
    id: 'slow-or-dead',
    replaces: ['tune-the-monitor'],
    title: 'Find the crash, with no false alarm',
    rules:
      'A monitor keeps asking two servers if they are alive. A healthy server may pause for 2 s, or lose 3 answers in a row. Never declare it dead, but find a real crash within 4 s. Choose how often to ask, and when to give up.',
    concept: 'Detection time or accuracy',
    hints: [
      'Multiply your two choices. That is about how long a server can be silent before it is declared dead.',
      'Lost answers are counted, not timed. Asking less often doesn’t help against them.',
    ],
    scenario: { ...scenario, stop: { atUs: 7 * second }, playbackUsPerSecond: second },
    variant: { knobs: { down: 0, frozen: 0, unplugged: 0 } },
    choices: [
      {
        label: 'The monitor asks every',
        options: [1000, 500].map((intervalMs) => ({
          id: `every-${intervalMs}`,
          label: `${intervalMs / 1000} s`,
          variant: { params: { intervalUs: intervalMs * ms } },
        })),
      },
      {
        label: 'Missed answers until “dead”',
        options: [2, 3, 6].map((limit) => ({
          id: `limit-${limit}`,
          label: `${limit}`,
          variant: { knobs: { limit } },
        })),
      },
    ],
    trials: [
      {
        title: 'B pauses',
        variant: { knobs: { frozen: 2 } },
        outcomes: [
          {
            when: [hasFalseAlarm],
            text: 'B only paused, but is “dead”',
            status: 'degraded',
          },
          { when: [not(hasFalseAlarm)], text: 'B paused: no false alarm', status: 'ok' },
        ],
        failures: [
          say(
            'False alarm: B only paused, but 2 s was long enough to miss {limit} answers in a row.',
            hasFalseAlarm,
          ),
        ],
        success: 'B answered again before the monitor reached its limit.',
      },
      {
        title: 'Answers lost',
        variant: { script: [2, 3, 4].map((nth) => lose(message('C', 'monitor', 'answer', nth), 95 * ms)) },
        outcomes: [
          {
            when: [hasFalseAlarm],
            text: 'C is running, but “dead”',
            status: 'degraded',
          },
          { when: [not(hasFalseAlarm)], text: '3 answers lost: no false alarm', status: 'ok' },
        ],
        failures: [
          say(
            'False alarm: C answered every question. But 3 answers got lost, and your limit is {limit}.',
            hasFalseAlarm,
          ),
        ],
        success: 'Three lost answers stayed below the limit.',
      },
      {
        title: 'A crashes',
        variant: { knobs: { down: 60 } },
        outcomes: [
          {
            when: [isFoundLate],
            text: 'Crash found only after {detectionSeconds} s',
            status: 'degraded',
            unit: '# s',
          },
          {
            when: [not(isFoundLate)],
            text: 'The crash was found in {detectionSeconds} s',
            status: 'ok',
          },
        ],
        failures: [
          say(
            'Too slow: the monitor needed {detectionSeconds} s to count {limit} missed answers.',
            isFoundLate,
          ),
        ],
        success: 'The monitor found the crash within 4 s.',
      },
    ],
    explanation:
      'Six missed answers take about 3 s: longer than the pause, and more than 3 losses. But a pause of 4 s would still cause a false alarm. No setting tells slow from dead, so plan for a “dead” server to come back.',
  },
  {
    kind: 'break',
    id: 'wrong-verdicts',
    title: 'Make both verdicts wrong',
    rules:
      'A monitor asks servers A and B three times if they are alive. Two missed answers in a row mean “dead”. An answer to the latest question means “alive”. Make it wrong about both. You may delay answers, and crash A while its verdict is “dead”.',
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
        'No crashed A was heard as “alive”',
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
        'B answered every question, but you kept answers from the monitor: silence doesn’t prove a crash. A’s last answer arrived after A had crashed: a heartbeat proves only that a server was running when it sent it.',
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
        'A is “alive”, so you can’t crash it. Too few questions are left for A to miss two answers.',
        hasAnsweredLast('A'),
      ),
    ],
  },
);
