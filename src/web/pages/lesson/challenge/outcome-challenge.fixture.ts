import { challenge } from '#/course/schema/challenge';

/** A challenge with an outcome table, on the scenario of the lesson `neither`. Its solution is a placeholder. */
export const outcomeChallenge = challenge.parse({
  id: 'outcome-table',
  title: 'What the browser saw, and what was charged',
  goal: 'One charge is what should happen. Make a run for each of these other endings. One of the four can’t happen: find it, and press “Never?”.',
  explanation:
    'A timeout can hide no charge or several. Only a receipt rules something out, and even a receipt can hide a second charge.',
  start: { knobs: { 'replies-lost': 0 } },
  allowed: { knobs: ['replies-lost', 'retries'], faults: ['crash', 'partition', 'delay', 'drop'] },
  hints: [
    'The rows are what the browser got in the end. The columns count the requests that reached the service.',
    'The service charges twice only if the browser asks twice, so allow a retry.',
    'For a receipt with two charges, set Retries to 1 and click the first receipt to drop it.',
  ],
  target: {
    outcomes: 'all reachable',
    rows: { receipt: { response: 'receipt' }, timeout: { response: 'timeout' } },
    columns: { '0 charges': { charges: 0 }, '2 charges': { charges: 2 } },
    impossible: {
      'receipt, 0 charges':
        'The service writes the charge before it sends the receipt. So a receipt always means a charge.',
    },
  },
  solution: [{}],
  nearMisses: [{ variant: {}, because: 'It fills no cell.' }],
});
