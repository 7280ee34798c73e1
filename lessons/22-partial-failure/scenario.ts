/** The world of lesson 22: a crash, a freeze and an unplugged cable, and a monitor to which all three are the same silence. */

import heartbeats from '#/catalogue/failure-detector/scenarios/heartbeats';
import {
  adapt,
  crash,
  cut,
  mend,
  pause,
  restart,
  resume,
  type ScriptItem,
  second,
  type World,
  ways,
} from '#/course/author';

export default adapt(heartbeats, { name: 'partial-failure' });

const at = 3 * second;

/** A crashes, B freezes for 4 s, C is unplugged for 4 s, and the monitor allows 4 missed answers. */
export const threeFaults: World = {};
export const patient: World = { knobs: { limit: 10 } };
export const shortFreeze: World = { knobs: { frozen: 1 } };

/** Nothing is wrong until somebody says what is. */
const well = { down: 0, frozen: 0, unplugged: 0 };
const only = (...script: ScriptItem[]): World => ({ knobs: well, script });
const cable = (server: string) => ways('monitor', server);

export const crashed = only({ at, command: crash('B') });
export const frozen = only({ at, command: pause('B') });
export const unplugged = only({ at, command: cut(cable('B')) });
export const answersLost = only({ at, command: cut([{ from: 'B', to: 'monitor' }]) });
export const restarted = only({ at, command: crash('B') }, { at: at + 2 * second, command: restart('B') });

const allCables = ['A', 'B', 'C'].flatMap(cable);
export const monitorUnplugged = only(
  { at, command: cut(allCables) },
  { at: at + 4 * second, command: mend(allCables) },
);
export const monitorFrozen = only(
  { at, command: pause('monitor') },
  { at: at + 4 * second, command: resume('monitor') },
);

/** A crashes, and B stops for so long that it is easily taken for dead. */
export const longPause: World = { knobs: { frozen: 3, unplugged: 0 } };

/** Three answers in ten get lost, besides. */
export const badNetwork = (limit: number): World => ({ knobs: { lost: 30, frozen: 2, unplugged: 0, limit } });
