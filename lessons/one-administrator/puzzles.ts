import { definePuzzles, ms, run, say } from '#/course/author';
import scenario from './scenario';

const appsDeployAt = (seconds: number) => ({ knobs: { 'phone-deploys': seconds, 'web-deploys': seconds } });
const toOptions = (knob: string, values: readonly number[]) =>
  values.map((seconds) => ({
    id: `${seconds}s`,
    label: `${seconds} s`,
    variant: { knobs: { [knob]: seconds } },
  }));

const hasLostAddress = run.counts('lost', { atLeast: 1 });
const success = 'All {pizzas} pizzas had an address. Sam could read each order when it arrived.';

export default definePuzzles({
  kind: 'defend',
  id: 'rename-the-field',
  title: 'Rename the field, and lose no pizza',
  rules:
    'Another team switches the apps from “address” to “deliverTo”, at some time between 4 s and 6 s. Orders travel for 0.7 to 1.7 s. Plan Sam’s side, so that he can read every order.',
  concept: 'Expand and contract',
  hints: [
    'What counts is when an order arrives, not when it is sent.',
    'How early can the first “deliverTo” reach Sam? How late can the last “address”?',
  ],
  scenario: { ...scenario, playbackUsPerSecond: 1600 * ms },
  choices: [
    { label: 'Sam learns “deliverTo” at', options: toOptions('kitchen-deploys', [3, 4, 5]) },
    { label: 'He then reads both names for', options: toOptions('dual-read', [2, 3, 4]) },
  ],
  trials: [
    {
      title: 'Apps switch at 4 s',
      variant: appsDeployAt(4),
      failures: [
        say(
          'A pizza had no address. The web shop’s first “deliverTo” arrived before Sam had learned that name.',
          hasLostAddress,
          // The web shop's fourth order is its first with the new name.
          run.inOrder(
            { type: 'delivered', from: 'web', kind: 'order', message: 4 },
            { type: 'invoked', op: 'kitchen-deploys' },
          ),
        ),
        say(
          'A pizza had no address. Both apps had switched, but an old order was still on its way when Sam stopped reading “address”.',
          hasLostAddress,
        ),
      ],
      success,
    },
    {
      title: 'Apps switch at 6 s',
      variant: appsDeployAt(6),
      failures: [
        say(
          '{lost} of {pizzas} pizzas had no address. Sam stopped reading “address” before the last old order had arrived.',
          hasLostAddress,
        ),
      ],
      success,
    },
  ],
  explanation:
    'A new order can arrive from 4.7 s on, and an old one until 7.7 s. Sam must read both names for all that time. In real life you rarely know these limits: add the new name first, and drop the old one when it no longer arrives.',
});
