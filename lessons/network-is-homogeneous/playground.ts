import { definePlayground } from '#/course/author';
import { MARGIN_US, twoNetworks } from '#/protocols/orders/running/homogeneous/two-networks';

const falseAlarms = {
  type: 'count',
  status: 'wrong',
  label: 'false alarms',
  singular: 'false alarm',
} as const;
const pause = { type: 'slider', slider: 'pause' } as const;
const setPause = (value: number) => ({ type: 'set', slider: 'pause', value }) as const;
const crash = { type: 'crash', node: 'kitchen' } as const;

export default definePlayground({
  system: twoNetworks,
  intro: 'An office and a ferry order pizzas from Sam, and say “Order failed” after a timeout.',
  rows: [
    {
      id: 'fixed',
      label: 'Fixed timeout',
      rule: 'Both apps wait 500 ms, on any link.',
      params: {},
    },
    {
      id: 'adaptive',
      label: 'Adaptive timeout',
      rule: 'Each app measures its answers, even late ones, and waits average + 4 × deviation.',
      params: { timeoutMode: 'adaptive' },
    },
    {
      id: 'margin',
      label: 'Extra margin',
      rule: 'Each app waits its adaptive timeout + 400 ms.',
      params: { timeoutMode: 'adaptive', timeoutMarginUs: MARGIN_US },
    },
  ],
  sliders: ['delay', 'pause'],
  meters: [falseAlarms, { type: 'gauge', gauge: 'officeTimeout', label: 'office timeout' }],
  steps: [
    {
      id: 'catch-up',
      guess: {
        facts:
          'At sea, the ferry’s answers suddenly take 720 ms instead of 400 ms. Each answer moves the average 1/8 of the way, and the deviation 1/4.',
        question: 'How many false alarms does “Adaptive timeout” raise before it catches up?',
        options: ['None', '1 to 3', 'About 10', 'About 30'],
        answer: 1,
      },
      rows: ['fixed', 'adaptive'],
      meters: [falseAlarms],
      controls: [{ type: 'slider', slider: 'delay' }],
      text: 'Raise the ferry’s delay to 360 ms each way, and watch its timeout.',
      hint: 'Set “Ferry’s delay” to 360 ms, so that an answer takes 720 ms.',
      range: { slider: 'delay', min: 280 },
      needs: [
        { row: 'adaptive', tag: 'right', node: 'ferry' },
        { row: 'fixed', tag: 'wrong', isSameRequest: true },
      ],
      count: 3,
      solution: [{ type: 'set', slider: 'delay', value: 360 }],
      conclusion:
        '“Adaptive timeout” catches up within a few orders of a slowdown, because it measures the late answers. “Fixed timeout” keeps failing every order from the ferry, and the office never sees the problem.',
    },
    {
      id: 'a-sudden-pause',
      guess: {
        facts:
          'Answers take a steady 10 ms in the office, and 400 ms on the ferry. Suddenly, Sam pauses for 150 ms before each answer.',
        question: 'Who gets a false alarm from “Adaptive timeout”?',
        options: ['Only the office', 'Only the ferry', 'Both', 'Neither'],
        answer: 2,
      },
      rows: ['adaptive', 'margin'],
      controls: [pause],
      text: 'Give Sam a pause of 150 ms, and watch who says “Order failed”.',
      hint: 'Make “Sam’s pause” longer than before, or set it to 0 ms until the timeouts have shrunk again.',
      needs: [
        { row: 'adaptive', tag: 'wrong', node: 'ferry' },
        { row: 'adaptive', tag: 'wrong', node: 'office' },
      ],
      // It waits first, because the step is about the moment at which the pauses begin.
      // This pause also exceeds the margin.
      solution: [0.5, setPause(450)],
      conclusion:
        'Steady answers had left both apps almost no spare time. “Extra margin” covers sudden pauses, but only up to 400 ms. Its price is that the office needs that much longer to notice a crash.',
    },
    {
      id: 'slower-than-fixed',
      rows: ['fixed', 'adaptive'],
      controls: [pause, { type: 'fault', label: 'Crash Sam', repairLabel: 'Restart Sam', changes: [crash] }],
      text: 'Make the office notice a crash later with “Adaptive timeout” than with “Fixed timeout”.',
      hint: 'Set “Sam’s pause” to 450 ms. When the office’s timeout is above 500 ms, crash Sam.',
      needs: [{ row: 'adaptive', tag: 'slow-to-notice', node: 'office' }],
      misses: [
        {
          row: 'adaptive',
          tag: 'error',
          node: 'office',
          text: '“Adaptive timeout” noticed first. Restart Sam. What would make the office’s timeout grow?',
        },
      ],
      solution: [setPause(450), 3, crash],
      followUp: {
        text: 'It noticed later. Now restart Sam, end his pauses, and watch the office’s timeout.',
        hint: 'Restart Sam, and set “Sam’s pause” to 0 ms. Wait until the office’s timeout is well below 500 ms.',
        needs: [{ row: 'adaptive', tag: 'short-timeout', node: 'office' }],
        count: 4,
        solution: [{ type: 'restart', node: 'kitchen' }, setPause(0)],
      },
      conclusion:
        'Sam’s pauses raised the office’s timeout, and only answers can lower it. Steady answers have shrunk it, so “Adaptive timeout” would again notice a crash in the office first.',
    },
  ],
});
