import { answer, ask, claim, exhibit, numbers, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run(
    'just-above',
    { knobs: { timeout: 610 } },
    {
      text: 'A timeout just above the ferry’s 600 ms causes no false alarm.',
      checks: numbers({ alarms: 0 }),
    },
  ),
];

/** The third order times out in exactly these apps. */
const expectTimeouts = (...apps: readonly string[]) =>
  ['office', 'train', 'ferry'].map((node) =>
    run.has({ type: 'timer fired', node, name: 'wait for order 3' }, apps.includes(node) ? 1 : 0),
  );

export const quiz = [
  ask.predict('same-hiccup', 'Answers suddenly get slower', variants.slowerWithAdaptiveTimeout, {
    situation:
      'Answers take about 10 ms in the office, 400 ms on the train and 600 ms on the ferry. So far, each app’s adaptive timeout is 2 to 3 times that. Now all answers take 200 ms more.',
    question: 'Which apps time out?',
    section: 'A pause needs the same margin on every link',
    hints: ['For each app, compare its timeout with the time that an answer takes now.'],
    reason:
      'What counts is the margin between a link’s usual time and its timeout. A fast link isn’t always the safest.',
    pauseBefore: { type: 'sent', kind: 'confirmation', nth: 7 },
    options: [
      option('none', 'None of them', expectTimeouts())
        .because(
          'An app adapts only after an answer has come. The office’s timeout was still under 30 ms, and its answer took about 210 ms.',
        )
        .rightIf('all apps have a fixed timeout of 1 s', variants.slowerWithFixedTimeout(1000), [
          'timeout-mode',
          'timeout',
        ]),
      option('office', 'Only the office', expectTimeouts('office')).because(
        'The office had about 15 ms to spare, and the others over 500 ms. The same delay hurts the smallest margin first.',
      ),
      option('slow', 'Only the ferry', expectTimeouts('ferry'))
        .because(
          'The ferry’s answer took 800 ms, well within its own timeout. The office allowed under 30 ms, and needed about 210 ms.',
        )
        .rightIf('all apps have a fixed timeout of 700 ms', variants.slowerWithFixedTimeout(700), [
          'timeout-mode',
          'timeout',
        ]),
    ],
    twin: {
      difference: 'only the train and the ferry get slower, by 750 ms',
      variant: variants.slowerTrainAndFerry,
      situation:
        'Answers take about 400 ms on the train and 600 ms on the ferry. So far, each app’s adaptive timeout is 2.5 times that. Now both answers take 750 ms more.',
      question: 'Which apps time out?',
      options: [
        option('none', 'Neither of them', expectTimeouts()),
        option('train', 'Only the train', expectTimeouts('train')),
        option('slow', 'Only the ferry', expectTimeouts('ferry')),
        option('both', 'Both of them', expectTimeouts('train', 'ferry')),
      ],
      key: 'train',
      because:
        'The train had about 600 ms to spare, and the ferry 900 ms. A timeout adapts only after the slow answer has come.',
    },
  }),
  ask.transfer('regional-timeout', 'Callers in three regions', {
    situation:
      'Of 1,000 healthy calls, 999 finish within the time called p99.9. In each region, you want at most 1 false alarm per 1,000 calls, and to notice real failures soon.',
    question: 'Which timeout do you choose?',
    exhibit: exhibit.log('Response times by caller', [
      'caller   share  average    p99.9',
      'local     90 %    10 ms    40 ms',
      'europe     9 %    90 ms   180 ms',
      'asia       1 %   250 ms   700 ms',
    ]),
    section: 'How long should each app wait?',
    hints: ['Check each choice for Asia, and for local callers.'],
    reason:
      'Set a timeout from the slow end of each link’s own times, not from an average or from other links.',
    options: [
      answer('own-tail', 'For each region, a little above its p99.9').right(
        'Few healthy calls take longer, and local callers still notice a failure quickly.',
      ),
      answer('own-average', 'For each region, a little above its average').wrong(
        'A timeout just above the average turns the many slower, healthy calls into false alarms.',
      ),
      answer('worst', 'For all regions, a little above Asia’s p99.9').wrong(
        'With Asia’s timeout for all, false alarms are rare, but 90 % of the callers wait over 17 times as long as they need to.',
      ),
      answer('overall', 'For all regions, ten times the overall average').wrong(
        'The overall average is about 20 ms, because most calls are local. Most calls from Asia would time out.',
      ),
    ],
  }),
  ask.breakingPoint('longest-pause', 'A timeout with a minimum', variants.pauseWithMinimum, {
    situation:
      'Answers take 10 ms in the office, 120 ms on the train and 600 ms on the ferry. Each app measures one answer, and sets its timeout to 3 × that time, but at least 450 ms. Then Sam pauses before his next answers.',
    question: 'What is the shortest pause that causes a false alarm?',
    section: 'A pause needs the same margin on every link',
    hints: ['Work out each app’s timeout. Which timeout is closest to that app’s usual answer time?'],
    reason:
      'The margins are 440 ms in the office, 330 ms on the train and 1,200 ms on the ferry. The smallest margin decides, not the link’s speed.',
    label: 'Sam’s pause',
    unit: 'ms',
    from: 0,
    to: 800,
    step: 50,
    key: 350,
    mistakes: {
      'forgets the link’s share': 450,
      'looks at the fastest link': 440,
      'forgets the minimum': 240,
    },
    formerlyRight: [300, 400],
    safe: {
      text: 'Every answer comes in time',
      checks: numbers({ alarms: 0 }),
      because:
        'After that pause, every answer still arrives before its timeout, which is never under 450 ms.',
    },
    broken: {
      text: 'The train raises a false alarm',
      checks: [run.has({ type: 'timer fired', node: 'train', name: 'wait for order 2' })],
      because:
        'A shorter pause is enough: the train also waits only 450 ms, and its link uses 120 ms of that.',
    },
  }),
  ask.transfer('adaptive-floor', 'Reviewing an adaptive timeout', {
    situation:
      'This client reports a failure when a call times out. For an hour, every answer takes almost exactly 2 ms. Then the healthy server pauses once, for 30 ms.',
    question: 'What happens?',
    exhibit: exhibit.code('timeout.ts', [
      'function onAnswer(ms) {',
      '  const error = Math.abs(ms - average);',
      '  deviation = 0.75 * deviation + 0.25 * error;',
      '  average = 0.875 * average + 0.125 * ms;',
      '  timeout = average + 4 * deviation;',
      '}',
    ]),
    section: 'What an app can’t know in advance',
    hints: ['What are `average` and `deviation` after an hour of equal answers?'],
    reason: 'A measured timeout knows only the past. Give it a margin that covers harmless pauses.',
    options: [
      answer('false-alarm', 'It reports a failure after about 2 ms.').right(
        'The deviation has shrunk to almost 0, so the timeout is barely above the average. The code should add a fixed margin.',
      ),
      answer('four-times', 'It reports a failure after about 8 ms.').wrong(
        'The code multiplies the deviation by 4, not the average.',
      ),
      answer('adapts', 'It raises the timeout in time, and waits.').wrong(
        'The timeout changes only when an answer arrives.',
      ),
      answer('margin', 'It waits, because the margin has grown.').wrong(
        'Equal answers make the margin smaller, not larger.',
      ),
    ],
  }),
  ask.transfer('never-learns', 'From Wi-Fi to a satellite link', {
    situation:
      'On Wi-Fi, this app has learned a timeout of 100 ms. Then it moves to a link where answers take 600 ms, and every call fails from then on.',
    question: 'Which change lets it recover?',
    section: 'What an app can’t know in advance',
    hints: ['Which lines run when a call times out?'],
    reason:
      'A timeout that learns only from successes can’t learn that it is too short. Raise it after each timeout, as TCP does.',
    exhibit: exhibit.code('client.ts', [
      'async function call(query) {',
      '  const start = now();',
      '  // throws when the timeout ends',
      '  const reply = await send(query, timeout);',
      '  times.add(now() - start);',
      '  timeout = 2 * average(times.last(20));',
      '  return reply;',
      '}',
    ]),
    options: [
      answer('back-off', 'Double the timeout when a call times out.').right(
        'After three failures, the app waits 800 ms. An answer gets through, and the app starts to measure the new link.',
      ),
      answer('recent', 'Average the last 3 times instead of 20.').wrong(
        'No call succeeds on the new link, so the last 3 times are from Wi-Fi too.',
      ),
      answer('median', 'Use the median time instead of the average.').wrong(
        'All the recorded times are from Wi-Fi, so their median is short too.',
      ),
      answer('retry', 'Retry three times when a call times out.').wrong(
        'Each retry also gives up after 100 ms.',
      ),
    ],
  }),
];
