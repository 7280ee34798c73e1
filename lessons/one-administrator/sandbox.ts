import { defineSandbox, not, now, say } from '#/course/author';
import {
  addressLost,
  hasAllPizzas,
  hasStoppedApp,
  hasTimeout,
  isNewNameEarly,
  isOldNameLate,
  liveRename,
  losesOrder,
  noneLost,
  pizzasMissing,
} from './rename';
import { fiveOrders, withDeployTimes } from './scenario';

const readsBoth = not(now.params({ dualReadUs: 0 }));
const waitsForSilence = now.params({ extendsDualRead: true });
const foolsTheCount = [isOldNameLate, readsBoth, waitsForSilence];

export default defineSandbox({
  ...liveRename,
  replays: 'lose-an-address',
  attack: ['slider 1.7'],
  rules: 'Try to make a pizza lose its address now.',
  healthy: 'All is well: Sam reads both names while the apps switch, and then removes the old one.',
  variant: { ...withDeployTimes(2, 3, 3, 2.5), params: { ...fiveOrders, extendsDualRead: true } },
  switches: [
    { id: 'first', label: 'Sam goes first', off: { knobs: { 'kitchen-deploys': 4 } } },
    { id: 'both', label: 'Read both names', off: { knobs: { 'dual-read': 0 } } },
    { id: 'count', label: 'Count old orders', off: { params: { extendsDualRead: false } } },
  ],
  outcomes: [
    addressLost,
    pizzasMissing,
    { when: [hasTimeout], text: 'No address lost, but a timeout', status: 'degraded' },
    noneLost,
  ],
  reasons: [
    say(
      'An order with “deliverTo” arrived before Sam could read that name. The receiver must go first.',
      ...isNewNameEarly,
    ),
    say('No old order came for 2.5 s, but one was still on its way.', ...foolsTheCount),
    say(
      'Sam removed “address” after a fixed 2.5 s, while an old order was still on its way.',
      isOldNameLate,
      readsBoth,
    ),
    say(
      'Sam removed “address” as soon as he learned “deliverTo”, and an old order arrived after that.',
      isOldNameLate,
    ),
    say(
      'Sam could read every order that reached him. A safe rename doesn’t bring back a lost order.',
      losesOrder,
    ),
    say('An app was down, so it didn’t send all its orders. Sam could read the others.', hasStoppedApp),
    say(
      'Sam could read every order, but an app didn’t get his confirmation within 5 s.',
      hasAllPizzas,
      hasTimeout,
    ),
    say(
      'Sam learned the new name before it first arrived, and kept the old one until it last arrived.',
      hasAllPizzas,
      readsBoth,
    ),
    say(
      'Every old order came before Sam’s switch, and every new order after it. That was luck.',
      hasAllPizzas,
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make Sam remove “address” too soon, although he counts old orders.',
      when: foolsTheCount,
      hint: 'Sam needs 2.5 s without an old order. Let a long delay begin just before the phone’s last “address” leaves.',
      solution: ['delay phone kitchen 3000ms from 2000ms'],
    },
  ],
});
