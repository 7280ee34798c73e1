/** You write a comment on a train. The server's answer gets lost in a tunnel, and your phone says “not sent”. */

import birthday from '#/catalogue/orders/scenarios/birthday';
import { adapt, cut, invoke, lose, message, ms, rule, type World, ways } from '#/course/author';

export default adapt(birthday, { name: 'optimistic-ui' });

const keepsTrying = { 'after-timeout': 'until confirmed' };
const remembers = { memory: 'with the work' };
const goodSignal = { 'no-signal': 0 };

/** The answer gets lost. You try again as soon as your phone says “not sent”. */
export const triedAgain: World = { script: [{ at: 1500 * ms, command: invoke('phone', 'again') }] };
/** The second answer gets lost, too. */
export const twoAnswersLost: World = {
  script: [...(triedAgain.script ?? []), lose(message('server', 'phone', 'confirmation', 2), 75 * ms)],
};

/** The phone tries again by itself. */
export const keptTrying: World = { knobs: keepsTrying };
export const recognised: World = { knobs: { ...keepsTrying, ...remembers } };

/** One message is lost, and the signal is good. */
const lost = (kind: string, from: string, to: string) => [lose(message(from, to, kind), 75 * ms)];
export const allWell: World = { knobs: goodSignal };
export const commentDropped: World = { knobs: goodSignal, script: lost('order', 'phone', 'server') };
export const answerDropped: World = { knobs: goodSignal, script: lost('confirmation', 'server', 'phone') };

/** The server takes no new comments. */
const refusing = [{ at: 0, command: invoke('server', 'move out') }];
export const refused: World = { knobs: goodSignal, script: refusing };
export const refusalLost: World = {
  knobs: goodSignal,
  script: [...refusing, ...lost('wrong address', 'server', 'phone')],
};
export const refusedWhileTrying: World = { knobs: { ...goodSignal, ...keepsTrying }, script: refusing };
export const openWhileTrying: World = { knobs: { ...goodSignal, ...keepsTrying } };
export const tunnelWithoutEnd: World = {
  knobs: { ...goodSignal, ...keepsTrying },
  script: [{ at: 0, command: cut(ways('phone', 'server')) }],
};

/** Ten comments, one after another, and three messages in ten get lost. */
const badSignal = (knobs: World['knobs'] = {}): World => ({
  knobs: { ...goodSignal, lost: 30, ...knobs },
  workload: Array.from({ length: 10 }, (_, i) => ({
    id: `comment-${i + 1}`,
    at: 100 * ms + i * 1_200_000,
    node: 'phone',
    op: { f: 'comment' },
  })),
});
export const tenComments = badSignal();
export const tenKeptTrying = badSignal(keepsTrying);
export const tenRecognised = badSignal({ ...keepsTrying, ...remembers });
export const tenPatient = badSignal({ ...remembers, timeout: 5000 });
export const tenRepaired = badSignal({ lost: 0 });

const losing = (from: string, to: string): World => ({
  ...tenRepaired,
  script: [{ at: 0, command: rule([{ from, to }], { loss: 0.3 }) }],
});
export const onlyCommentsLost = losing('phone', 'server');
export const onlyAnswersLost = losing('server', 'phone');

/** So many comments that chance evens out. */
export const thousandComments: World = {
  knobs: { ...goodSignal, lost: 30 },
  params: { orders: 1000, everyUs: 10_000 },
  workload: [],
};
