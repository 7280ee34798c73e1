/** What the puzzles ask about a run. */

import { anyOf, disturbed, keyMoment, run, used } from '#/course/author';

export const keeps = (...bookedServices: string[]) => run.hasFacts({ bookedServices });
export const isUndone = run.hasFacts({ loggedStatus: 'compensated' });
/** A crash before or after Nora's request doesn't count. */
export const hasSiteCrashed = run.hasFacts({ isInterrupted: true });
export const isDisturbed = anyOf(used('slider'), disturbed('transaction'), disturbed('done'));
export const wasTold = (answer: string) => run.hasFacts({ answer });

export const siteCrash = { type: 'crashed', node: 'site' } as const;

export const givesUp = keyMoment(
  { after: { type: 'completed' } },
  'The site tells Nora “failed”, and sends no “cancel”.',
  wasTold('failed'),
);

export const onlyFlight = {
  when: [keeps('flight')],
  text: 'A flight, but no hotel',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'upset', says: 'Only a flight?' },
} as const;
export const onlyHotel = {
  when: [keeps('hotel')],
  text: 'A hotel, but no flight',
  status: 'violated',
  reaction: { person: 'Nora', mood: 'upset', says: 'Why do I have only a room?' },
} as const;
