/** What an app does when no confirmation has come in time: send the order again, or give up. */

import type { Params } from '#/sim';
import type { Choice } from './params';

export function sendsAgain({ sends, retries }: Params, tries: number): boolean {
  switch (sends as Choice<'sends'>) {
    case 'once':
      return false;
    case 'with retries':
      return tries <= (retries as number);
    case 'until confirmed':
      return true;
  }
}
