import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  used,
} from '#/course/author';
import {
  hasAllPizzas,
  hasLostAddress,
  hasStoppedApp,
  hasTimeout,
  isNewNameEarly,
  isOldNameLate,
  lastOldOrder,
  liveRename,
  losesOrder,
  newNameArrives,
  oldNameArrives,
  readsBothNames,
  samReads,
} from './rename';
import { fiveOrders, withDeployTimes } from './scenario';

const order = { type: 'sent', kind: 'order' } as const;
const readsBoth = not(now.params({ dualReadUs: 0 }));
const waitsForSilence = now.params({ extendsDualRead: true });
const foolsTheCount = [isOldNameLate, readsBoth, waitsForSilence];
/** A crash erases an app's timers, so a lost answer may cause no timeout. */
const missesConfirmation = anyOf(hasTimeout, run.has({ type: 'dropped', kind: 'confirmation' }));
const isUntested = not(anyOf(used('slider'), disturbed('order')));

export default defineSandbox({
  ...liveRename,
  replays: 'lose-an-address',
  attack: ['slider 1.7'],
  rules: 'Try to make a pizza lose its address.',
  healthy: 'All is well: Sam reads both names while the apps switch, and then removes the old one.',
  variant: { ...withDeployTimes(2, 3, 3, 2.5), params: { ...fiveOrders, extendsDualRead: true } },
  switches: [
    {
      id: 'both',
      label: 'Read both names',
      off: { knobs: { 'dual-read': 0 } },
      attack: ['off both'],
      round: {
        goal: 'Sam’s new code reads only “deliverTo”, and he deploys it before the apps.',
        prompt: 'Sam switches at 2 s, and the apps at 3 s. Watch the orders that arrive in between.',
        breaks: [
          {
            ...say(
              'Both apps still sent “address”, but Sam had already removed that name. So {lost} pizzas have no address.',
              isOldNameLate,
              run.counts('lost', 2),
            ),
            keyMoment: oldNameArrives,
          },
        ],
        cures: [
          {
            ...say(
              'Sam’s new code still read “address”, so he understood the last old orders as well as the first new ones.',
              hasAllPizzas,
              readsBoth,
            ),
            keyMoment: keyMoment(
              { before: lastOldOrder('phone') },
              'An “address” is arriving, and Sam reads both names.',
              samReads(true, true),
            ),
          },
        ],
      },
    },
    {
      id: 'first',
      label: 'Sam goes first',
      off: { knobs: { 'kitchen-deploys': 4 } },
      attack: ['off first'],
      round: {
        goal: 'Sam’s new code reads both names, but he deploys it after the apps.',
        prompt: 'The apps switch at 3 s. Watch whether Sam can read the first orders that say “deliverTo”.',
        timeline: {
          ...liveRename.timeline,
          untilUs: 7600 * ms,
          arrows: [
            { on: { ...order, message: 4 }, label: '', isDeciding: true },
            { on: order, label: '' },
          ],
        },
        breaks: [
          {
            ...say(
              'The first “deliverTo” orders met Sam’s old code. Code that reads both names helps only once it runs.',
              ...isNewNameEarly,
            ),
            keyMoment: newNameArrives,
          },
        ],
        cures: [
          {
            ...say(
              'Sam deployed at 2 s, before the apps. So he could read “deliverTo” before any app had sent that name.',
              hasAllPizzas,
            ),
            keyMoment: readsBothNames,
          },
        ],
      },
    },
    {
      id: 'count',
      label: 'Count old orders',
      off: { params: { extendsDualRead: false } },
      attack: ['off count', 'late order 3 phone>kitchen 2200ms'],
      round: {
        goal: 'Sam removes “address” at a fixed time. Make a pizza lose its address.',
        start: ['off count', 'late order 3 phone>kitchen 300ms'],
        prompt: 'The phone’s last old order is a little late. Drag the head of its arrow to the right.',
        // The axis ends before the count is fooled too, as in the last puzzle.
        timeline: {
          ...liveRename.timeline,
          untilUs: 5250 * ms,
          arrows: [
            { on: { ...order, from: 'phone', message: 3 }, label: 'old order', isDeciding: true },
            { on: order, label: '' },
          ],
          marks: [
            { on: lastOldOrder('web'), label: 'wait restarts', when: [waitsForSilence] },
            ...liveRename.timeline.marks.filter(({ tone }) => tone === 'harm'),
          ],
        },
        misses: [
          say(
            'The old order arrived while Sam still read both names. Let it arrive after his “both” has ended.',
            hasAllPizzas,
          ),
        ],
        cures: [
          {
            ...say(
              'The web shop’s last old order restarted Sam’s wait of 2.5 s. So he still read “address” when the late order came.',
              hasAllPizzas,
              waitsForSilence,
              run.inOrder(lastOldOrder('web'), lastOldOrder('phone')),
            ),
            keyMoment: keyMoment(
              { before: lastOldOrder('phone') },
              'The late “address” is arriving, and Sam still reads both names.',
              samReads(true, true),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Every baked pizza has an address',
    keptIf: not(hasLostAddress),
    failures: [say('Not every pizza had an address')],
  },
  price: {
    text: 'Sam confirms all 10 orders, each within 5 s',
    keptIf: allOf(hasAllPizzas, not(missesConfirmation)),
    failures: [
      say('Your fault stopped an order', losesOrder),
      say('A crashed app didn’t send every order', not(hasAllPizzas)),
      say('A confirmation was lost, or took over 5 s'),
    ],
  },
  reasons: [
    {
      ...say(
        'An order with “deliverTo” arrived before Sam could read that name. The receiver must go first.',
        ...isNewNameEarly,
      ),
      keyMoment: newNameArrives,
    },
    ...[
      say(
        'No old order came for 2.5 s, so Sam removed “address”. But he can’t count an order that is on its way.',
        ...foolsTheCount,
      ),
      say(
        'Sam removed “address” after a fixed 2.5 s, while an old order was still on its way.',
        isOldNameLate,
        readsBoth,
      ),
      say(
        'Sam removed “address” as soon as he learned “deliverTo”, and an old order arrived after that.',
        isOldNameLate,
      ),
    ].map((reason) => ({ ...reason, keyMoment: oldNameArrives })),
    say(
      'No order was misread, but not all reached Sam. A safe rename doesn’t bring back a lost order.',
      losesOrder,
    ),
    say(
      'No order was misread, but a crashed app didn’t send all its orders. A safe rename can’t help with that.',
      hasStoppedApp,
    ),
    say(
      'Sam read every address, but a confirmation wasn’t back within 5 s. A safe rename can’t help with that.',
      missesConfirmation,
    ),
    say('No order was held up on its way. Try delaying one that still says “address”.', isUntested),
    say('By luck, each order arrived while Sam could read its name.', used('off')),
    {
      ...say(
        'Sam could read “deliverTo” before the first new order, and kept “address” until the last old one.',
      ),
      keyMoment: readsBothNames,
    },
  ],
});
