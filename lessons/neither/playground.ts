import { definePlayground, ms } from '#/course/author';
import { charges } from '#/protocols/orders/running/streams';

export default definePlayground({
  system: charges,
  rows: [
    {
      id: 'once',
      label: 'Ask once',
      rule: 'The browser waits 200 ms for a receipt.',
      params: {},
    },
    {
      id: 'wait',
      label: 'Wait longer',
      rule: 'The browser waits 500 ms for a receipt.',
      params: { timeoutUs: 500 * ms },
    },
    {
      id: 'again',
      label: 'Ask again',
      rule: 'With no receipt after 200 ms, it asks once more.',
      params: { sends: 'with retries' },
    },
  ],
  sliders: ['loss', 'delay'],
  meters: [
    { type: 'gauge', gauge: 'doubled', label: 'paid twice' },
    { type: 'gauge', gauge: 'unknown', label: 'unknown' },
    { type: 'gauge', gauge: 'longest-wait', label: 'longest wait' },
  ],
  steps: [
    {
      id: 'only-waiting',
      text: 'Make “Ask again” pay twice, while “Wait longer” gets its receipt.',
      hint: 'Set “Delay” to 150 ms. A receipt then takes 300 ms, so it comes after the retry has left.',
      conclusion: 'Waiting helps if a receipt is only slow. A retry cost $10 more.',
      needs: [
        { row: 'again', tag: 'wrong' },
        { row: 'once', tag: 'unknown', isSameRequest: true },
        { row: 'wait', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 150 }],
    },
    {
      id: 'two-silences',
      text: 'Make “Wait longer” show “no answer” twice: once with $10, once with $0.',
      hint: 'Set “Messages lost” to 50 %. Wait until both cases are among the four payments that you see.',
      conclusion: 'Even after a long wait, “no answer” can mean paid or not paid.',
      needs: [{ row: 'wait', tag: 'two-silences' }],
      solution: [{ type: 'set', slider: 'loss', value: 50 }],
    },
    {
      id: 'twice-in-silence',
      text: 'Leave all three browsers with “no answer”, while one pays twice.',
      hint: 'Set “Delay” to 270 ms. A receipt then takes longer than any browser waits.',
      conclusion: 'A retry can end in silence too. Without the retry, Nora paid only once.',
      needs: [
        { row: 'again', tag: 'silent-twice' },
        { row: 'once', tag: 'silent-once', isSameRequest: true },
        { row: 'wait', tag: 'silent-once', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'delay', value: 270 }],
    },
  ],
});
