import { ask, claim, compare, decoy, maybe, numbers, option, run, step, tell, tuned } from '#/course/author';
import * as world from './scenario';

const verdict = (peer: string, is: 'dead' | 'back') =>
  ({ type: 'persisted', key: 'verdicts', holding: peer, nth: is === 'dead' ? 1 : 2 }) as const;

/** The run of the story: three faults, one silence, and two servers that come back from the dead. */
export const story = tell(world.threeFaults, [
  step('All three answer', { type: 'delivered', kind: 'answer', from: 'C', nth: 3 }).says(
    'Every half second, the monitor asks each server: are you there?',
  ),
  step('Three faults at once', { type: 'command', verb: 'cut' }).says(
    'A crashes. B freezes: its program is still there, but it does nothing. C works, but its cable is unplugged.',
  ),
  step('One answer is missing', { type: 'timer fired', node: 'monitor', name: 'wait for C' }).says(
    'The monitor has waited 400 ms for each server. It sees three times the same: nothing. After three more missed answers, it declares a server dead.',
  ),
  step('Three are declared dead', verdict('C', 'dead')).says(
    'Four answers in a row are missing. The monitor is right about A, and wrong about B and C.',
  ),
  step('Two come back', verdict('C', 'back')).says(
    'B runs again, and C is plugged in. Neither of them knows that it was “dead”. A stays silent.',
  ),
]);

export const twins = {
  patience: compare('4 missed answers', world.threeFaults, '10 missed answers', world.patient).differs(
    'in the second run, the monitor waits for 10 missed answers',
  ),
};

export const claims = [
  claim.run('three-declared', world.threeFaults, {
    text: 'The monitor declares three servers dead, and two of them are alive.',
    checks: numbers({ servers: 3, wrong: 2 }),
  }),
  claim.indistinguishable('crash-or-freeze', world.crashed, world.frozen, {
    text: 'The monitor can’t tell a crashed server from a frozen server: it sees exactly the same.',
    node: 'monitor',
    differ: run.counts('dead', 1),
  }),
  claim.indistinguishable('crash-or-cable', world.crashed, world.unplugged, {
    text: 'The monitor can’t tell a crashed server from an unplugged server.',
    node: 'monitor',
    differ: run.counts('dead', 1),
  }),
  claim.run('patience', world.patient, {
    text: 'If the monitor waits for 10 missed answers, it declares only A dead, after 4.9 s of silence.',
    checks: numbers({ servers: 1, wrong: 0, after: 4.9 }),
  }),
];

const declared = (is: number) => numbers({ servers: is });

export const bet = ask.predict('bet', 'Crashed, frozen or unplugged', world.threeFaults, {
  question:
    'A crashes. B freezes for 4 s. C works, but its cable is unplugged for 4 s. Which servers does the monitor declare dead?',
  hints: [
    'What does the monitor get from each of them?',
    'It asks every half second, and declares a server dead at the 4th missed answer in a row.',
    'In 4 s, more than 4 answers are missing from each of the three.',
  ],
  reason: 'The monitor sees only missing answers. It can’t see why they are missing.',
  options: [
    option('one', 'Only A. The others aren’t dead.', declared(1))
      .because('That is true, but the monitor can’t know it. From B and C it hears nothing either.', 'M49')
      .rightIf('the monitor waits for 10 missed answers', world.patient),
    option('two', 'A and C. B is only slow.', declared(2))
      .because('A frozen server answers as little as a dead one.', 'M49')
      .rightIf('B freezes for only 1 s', world.shortFreeze),
    option('three', 'All three.', declared(3)).because(
      'Each of them misses more than 4 answers. Two of them come back later.',
    ),
  ],
});

export const quiz = [
  ask.diagnose('why-silent', 'Why B is silent', world.crashed, {
    question:
      'You are the monitor. B answered until 3 s. Since then, until the end at 12 s, you have heard nothing from B. What may have happened?',
    hints: [
      'Look only at what reaches the monitor.',
      'Which of these would let an answer through before 12 s?',
      'Only a server that runs and can reach you sends you an answer. One of the five does.',
    ],
    reason: 'Four causes, one silence. Only one of the four is a crash.',
    node: 'monitor',
    worlds: [
      maybe('crashed', 'B crashed.', world.crashed).because('A crashed server says nothing.'),
      maybe('frozen', 'B froze.', world.frozen).because('A frozen server says nothing either.', 'M49'),
      maybe('cable', 'B’s cable was unplugged.', world.unplugged).because(
        'B works, but no message gets through.',
      ),
      maybe('one-way', 'B gets your questions, but its answers get lost.', world.answersLost).because(
        'B answers every question, and you never hear it.',
      ),
      maybe('restarted', 'B crashed and was restarted 2 s later.', world.restarted).because(
        'Then it would have answered again from 5 s on.',
      ),
    ],
  }),
  ask.predict('monitor-unplugged', 'The monitor is unplugged', world.monitorUnplugged, {
    question:
      'This time all three servers are healthy. At 3 s, somebody unplugs the monitor for 4 s. What does the monitor say?',
    hints: [
      'Which answers does the monitor get without its cable?',
      'The monitor goes on asking and counting.',
      'After 4 missed answers from a server, it declares that server dead.',
    ],
    reason: 'If all servers seem to die at once, look at the monitor first.',
    options: [
      option('knows', 'No server is dead. It has lost its own cable.', declared(0))
        .because('This monitor only counts missing answers. It never asks whose fault they are.')
        .rightIf('the monitor freezes, so it doesn’t count either', world.monitorFrozen),
      option('all-dead', 'All three servers are dead.', declared(3)).because(
        'Nobody answers, so it declares three healthy servers dead.',
      ),
    ],
  }),
  ask.tune('long-pause', 'A server that often pauses', world.longPause, {
    question:
      'B often stops for 3 s to clean up its memory. After how many missed answers should the monitor declare a server dead, so that it finds only the crashed server A, and as soon as possible?',
    hints: [
      'How many questions does the monitor ask in 3 s?',
      'In 3 s, B misses 5 answers.',
      'So B must not count as dead at the 5th missed answer.',
    ],
    knobs: ['limit'],
    must: {
      'B isn’t declared dead': run.counts('wrong', 0),
      'A is declared dead after at most 3 s of silence': run.counts('after', { atMost: 3 }),
    },
    solution: { limit: 6 },
    decoys: [
      tuned({ limit: 4 }).because('The monitor declares B dead during its pause.'),
      tuned({ limit: 9 }).because('B is safe, but A is found only after 4.4 s.', 'M37'),
    ],
    reason: 'Choose a limit just above the pauses that you know are normal.',
  }),
];

/** Losses and a freeze at once: a limit that is high enough for both, and no higher. */
export const challenge = ask.challenge('find-the-dead', 'Find the dead server', {
  goal: 'The network now loses 30 % of the answers, and B freezes for 2 s. A really crashes. Make the monitor declare A dead, and only A, after at most 3 s of silence.',
  hints: [
    'Leave the network and B as they are. You can choose only after how many missed answers a server is declared dead.',
    'If that number is too low, the monitor declares healthy servers dead. If it is too high, it notices the crash too late.',
    'Each further missed answer adds half a second of silence. Drag Missed answers to 6.',
  ],
  start: world.badNetwork(4),
  must: {
    'A is declared dead': run.counts('dead', 1),
    'no other server is declared dead': run.counts('wrong', 0),
    'A has been silent for at most 3 s': run.counts('after', { atMost: 3 }),
    'at least 8 of B’s answers are missing': run.has(
      { type: 'timer fired', node: 'monitor', name: 'wait for B' },
      { atLeast: 8 },
    ),
  },
  solution: [world.badNetwork(6)],
  decoys: [
    decoy(world.badNetwork(2)).because('There are six false alarms.'),
    decoy(world.badNetwork(5)).because('B is declared dead too, because of the freeze and a lost answer.'),
    decoy(world.badNetwork(8)).because('No false alarm, but A is found only after 3.9 s.'),
  ],
});
