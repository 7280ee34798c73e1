import { definePlayground } from '#/course/author';
import { rollout } from '#/protocols/orders/running/rollout/rollout';
import curves from './curves.json' with { type: 'json' };

const lost = { type: 'count', status: 'wrong', label: 'addresses lost', singular: 'address lost' } as const;
const updated = { type: 'slider', slider: 'updated' } as const;
const restore = { type: 'action', action: 'restore' } as const;
const setUpdated = (value: number) => ({ type: 'set', slider: 'updated', value }) as const;
const removedAfterAll =
  'Sam removed “address” when no old phone was left. Bring it back, and then leave one phone old.';

export default definePlayground({
  system: rollout,
  intro: 'Five phones order pizzas from Sam. An updated phone writes “deliverTo” instead of “address”.',
  rows: [
    {
      id: 'switch',
      label: 'No overlap',
      rule: 'Sam reads only the name that most phones write.',
      params: { plan: 'switch' },
    },
    {
      id: 'expand',
      label: 'Expand only',
      rule: 'Sam reads both names, and never removes “address”.',
      params: { plan: 'expand' },
    },
    {
      id: 'count',
      label: 'Count old orders',
      rule: 'Sam reads both names, and removes “address” after 4.5 s without it.',
      params: { plan: 'count' },
    },
    {
      id: 'check',
      label: 'Check versions too',
      rule: 'Sam removes “address” after 4.5 s without it, but only once all phones have updated.',
      params: { plan: 'check versions' },
    },
  ],
  sliders: ['updated', 'delay'],
  meters: [lost, { type: 'count', status: 'right', label: 'addresses read', singular: 'address read' }],
  curves,
  steps: [
    {
      id: 'halfway',
      guess: {
        facts:
          'All five phones order equally often. They update one by one, over several days. With “No overlap”, Sam switches names together with the third phone.',
        question: 'On the worst day, what share of addresses does “No overlap” lose?',
        options: ['None', '20 %', '40 %', '60 %'],
        answer: 2,
      },
      rows: ['switch', 'expand'],
      meters: [lost],
      controls: [updated],
      curve: { slider: 'updated', unit: 'per 100 orders, in the long run' },
      text: 'Update the phones one by one, and stop where most addresses are lost.',
      hint: 'Set “Updated phones” to 2 or 3, and wait for a few orders.',
      range: { slider: 'updated', min: 2, max: 3 },
      needs: [
        { row: 'switch', tag: 'wrong' },
        { row: 'expand', tag: 'right', isSameRequest: true },
      ],
      count: 2,
      solution: [setUpdated(3)],
      conclusion:
        '“No overlap” loses addresses until all phones agree, because Sam reads only one name. At worst, it loses 40 % with our five phones, and about half with many phones. “Expand only” loses none.',
    },
    {
      id: 'the-last-old-phone',
      guess: {
        facts:
          'The five phones take turns, so one order arrives per second. They update slowly, one by one. Each “address” restarts Sam’s countdown of 4.5 s.',
        question: 'How many phones are still old when “Count old orders” removes “address”?',
        options: ['None', '1 phone', '2 phones', '4 phones'],
        answer: 1,
      },
      rows: ['count', 'check'],
      meters: [lost],
      controls: [updated, restore],
      text: 'Update the phones one by one. After each, wait and see whether Sam’s countdown runs out.',
      hint: 'Set “Updated phones” to 4, and wait. If “Check versions too” has removed “address”, bring it back.',
      range: { slider: 'updated', min: 4, max: 4 },
      needs: [
        { row: 'count', tag: 'too-early' },
        { row: 'check', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'check',
          tag: 'rolled-back',
          text: 'All phones had updated, and then one went back. That hurts both designs, and is another problem. Bring back “address”.',
        },
        { row: 'check', tag: 'contracted', text: removedAfterAll },
        { row: 'count', tag: 'rolled-back', node: 'phone5', text: removedAfterAll },
      ],
      solution: [setUpdated(4)],
      conclusion:
        '“Count old orders” fails because the last old phone pauses for longer than Sam waits. With a shorter countdown, it would fail sooner. “Check versions too” doesn’t remove the name while a phone runs old code.',
    },
    {
      id: 'roll-back',
      rows: ['check', 'expand'],
      meters: [lost],
      controls: [updated, restore],
      text: 'Make even “Check versions too” lose an address.',
      hint: 'Update all five phones, and wait until Sam removes “address”. Then move the slider back.',
      needs: [{ row: 'check', tag: 'wrong' }],
      solution: [setUpdated(5), 7, setUpdated(4)],
      followUp: {
        text: 'That was a rollback. Now stop the losses, while a phone stays on its old code.',
        hint: 'Leave at least one phone old, bring back “address”, and wait for that phone’s next order.',
        range: { slider: 'updated', max: 4 },
        needs: [{ row: 'check', tag: 'old-name' }],
        solution: [{ type: 'act', action: 'restore' }],
      },
      conclusion:
        'A phone’s rollback is harmless while Sam reads both names, but not after he has removed “address”. Contract only when no team needs to go back, and keep that step easy to undo.',
    },
  ],
});
