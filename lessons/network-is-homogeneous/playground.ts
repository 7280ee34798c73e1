import { definePlayground } from '#/course/author';
import { MARGIN_US, twoNetworks } from '#/protocols/orders/running/homogeneous/two-networks';

export default definePlayground({
  system: twoNetworks,
  rows: [
    {
      id: 'fixed',
      label: 'Fixed',
      rule: 'Both apps wait 500 ms, whatever their link.',
      params: {},
    },
    {
      id: 'adaptive',
      label: 'Adaptive',
      rule: 'Each app measures its link, and waits for average + 4 × deviation.',
      params: { timeoutMode: 'adaptive' },
    },
    {
      id: 'margin',
      label: 'With margin',
      rule: 'Each app waits for average + 4 × deviation + 400 ms.',
      params: { timeoutMode: 'adaptive', timeoutMarginUs: MARGIN_US },
    },
  ],
  sliders: ['delay', 'pause'],
  meters: [
    { type: 'count', status: 'wrong', label: 'false alarms' },
    { type: 'gauge', gauge: 'officeTimeout', label: 'office timeout' },
  ],
  steps: [
    {
      id: 'quicker-but-longer',
      text: 'Make the ferry’s “Adaptive” timeout jump up, without a slow answer.',
      hint: 'Set “Ferry’s delay” to 40 ms. The deviation counts any distance from the average.',
      conclusion: 'A quick answer is a deviation too, and can raise the timeout.',
      needs: [{ row: 'adaptive', tag: 'raised-by-quick-answer', node: 'ferry' }],
      solution: [{ type: 'set', slider: 'delay', value: 40 }],
    },
    {
      id: 'slower-than-fixed',
      text: 'Make the office notice a crash later with “Adaptive” than with “Fixed”.',
      hint: 'Set “Sam’s pause” to 450 ms. After three orders from the office, crash Sam.',
      conclusion: 'Pauses raised the timeout, and only answers can lower it.',
      needs: [{ row: 'adaptive', tag: 'slow-to-notice', node: 'office' }],
      solution: [{ type: 'set', slider: 'pause', value: 450 }, 3, { type: 'crash', node: 'kitchen' }],
    },
    {
      id: 'keep-up',
      text: 'Slow the ferry’s answers to 1 s, with no false alarm in “With margin”.',
      hint: 'Set “Ferry’s delay” to 360 ms, and 3 orders later to 520 ms. After a false alarm, go back to 200 ms.',
      conclusion: 'It kept up, but the ferry needs over 1 s to notice a crash.',
      needs: [
        { row: 'margin', tag: 'kept-up', node: 'ferry' },
        { row: 'fixed', tag: 'wrong', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'delay', value: 360 },
        3,
        { type: 'set', slider: 'delay', value: 520 },
      ],
    },
  ],
});
