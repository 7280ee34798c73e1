import { crash, definePuzzles, ms, not, now, run, say, second, set, withoutNodes } from '#/course/author';
import scenario, { adaptiveTimeout } from './scenario';

/** Enough for the measured timeouts to settle. The fault hits the last order. */
const ORDERS = 14;
const FAULT_AT_US = 9750 * ms;

const hasFalseAlarm = (app: string) =>
  now.node(app, { state: { orders: { [ORDERS]: { status: 'confirmed-late' } } } });
const isCrashNoticedSoon = run.counts('detectionMs', { atMost: 500 });
const annoyedSam = { person: 'Sam', mood: 'annoyed', says: 'Failed? I baked that pizza!' } as const;

export default definePuzzles({
  kind: 'defend',
  id: 'survive-a-hiccup',
  replaces: ['stretch-the-timeout'],
  title: 'Fix the measured timeout',
  rules:
    'Sam answers an office app in 10 ms, and a ferry app in 600 ms. Each sets its <Term>timeout</Term> just above that. Both must outlast a 300 ms pause, and the office must notice a crash within 500 ms. Choose one change for both apps.',
  concept: 'A margin for the timeout',
  hints: [
    'A pause adds the same time to every answer.',
    'For each change, ask how much spare time the office gets, and how much the ferry.',
  ],
  scenario: { ...withoutNodes(scenario, 'train'), script: [], playbackUsPerSecond: 1.5 * second },
  variant: { ...adaptiveTimeout, params: { orders: ORDERS } },
  choices: [
    {
      label: 'Change the timeout',
      options: [
        { id: 'margin', label: 'Add 400 ms to it', variant: { params: { timeoutMarginUs: 400 * ms } } },
        { id: 'minimum', label: 'Use at least 450 ms', variant: { params: { minTimeoutUs: 450 * ms } } },
        { id: 'triple', label: 'Multiply it by 3', variant: { params: { timeoutFactor: 3 } } },
        {
          id: 'fixed',
          label: 'Always use 1 s',
          variant: { knobs: { 'timeout-mode': 'fixed', timeout: 1000 } },
        },
      ],
    },
  ],
  trials: [
    {
      title: 'Sam crashes',
      variant: { script: [{ at: FAULT_AT_US, command: crash('kitchen') }] },
      failures: [
        say(
          'The office waited {detectionMs} ms. A single timeout that is long enough for the ferry is slow for the office.',
          not(isCrashNoticedSoon),
        ),
      ],
      outcomes: [
        {
          when: [not(isCrashNoticedSoon)],
          text: 'Long timeout: crash noticed after {detectionMs} ms',
          status: 'degraded',
          unit: '# ms',
        },
        {
          when: [isCrashNoticedSoon, run.counts('alarms', 0)],
          text: 'The office noticed the crash in {detectionMs} ms',
          status: 'ok',
        },
      ],
      success: 'The office reported the real failure after {detectionMs} ms.',
    },
    {
      title: 'A pause of 300 ms',
      variant: { script: [{ at: FAULT_AT_US, command: set('workUs', 300 * ms) }] },
      failures: [
        say(
          'The office gave up too early. Three times a tiny timeout is still tiny, and Sam’s pause is no shorter on a fast link.',
          hasFalseAlarm('office'),
        ),
        say(
          'The ferry gave up too early. Its timeout was already above your minimum, so it got no spare time from it.',
          hasFalseAlarm('ferry'),
        ),
      ],
      outcomes: [
        {
          when: [hasFalseAlarm('office')],
          text: 'False alarm: the office gave up too early',
          status: 'degraded',
          reaction: annoyedSam,
        },
        {
          when: [hasFalseAlarm('ferry')],
          text: 'False alarm: the ferry gave up too early',
          status: 'degraded',
          reaction: annoyedSam,
        },
        {
          when: [run.counts('alarms', 0)],
          text: 'Sam paused: no false alarm',
          status: 'ok',
          reaction: { person: 'Sam', mood: 'pleased', says: 'Thanks for waiting!' },
        },
      ],
      success: 'Both apps had enough spare time for the pause.',
    },
  ],
  explanation:
    'A pause adds the same time on every link, so add a margin to what you measure. A minimum helps only links that are faster than it, and a factor helps mostly the slow ones. A pause that is longer than your margin still looks like a crash.',
});
