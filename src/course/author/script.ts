/** What goes wrong by itself. Commands at a fixed moment need no word of their own: `{ at: 3 * second, command: crash('B') }`. */

import {
  type crash,
  type cut,
  type delay,
  drop,
  type duplicate,
  type Message,
  mend,
  type pause,
  restart,
  resume,
} from './commands';

type ToMessage = ReturnType<typeof drop | typeof duplicate | typeof delay>;

/** Does it to a message that is on its way, so long after it was sent: `onItsWay(duplicate(receipt), 25 * ms)`. */
export function onItsWay(command: ToMessage, afterUs = 0) {
  const { from, to, kind, nth } = command.message;
  return { when: { type: 'sent', from, to, kind, message: nth }, afterUs, command } as const;
}

/** The message gets lost, so long after it was sent: `lose(message('payment', 'browser', 'receipt'), 25 * ms)`. */
export const lose = (it: Message, afterUs = 0) => onItsWay(drop(it), afterUs);

type Lasting = ReturnType<typeof crash | typeof pause | typeof cut>;

function endOf(command: Lasting) {
  switch (command.verb) {
    case 'crash':
      return restart(command.node);
    case 'pause':
      return resume(command.node);
    case 'cut':
      return mend(command.links);
  }
}

/** A crash, a pause or a cut that ends by itself. Settings can move it by its id. */
export const lasting = (id: string, at: number, lastsUs: number, command: Lasting) => ({
  id,
  at,
  lastsUs,
  command,
  ends: endOf(command),
});
