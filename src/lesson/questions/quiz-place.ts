/** Where a question stands among the others of its quiz, and the way to the next one. */

import { createContext } from 'react';

export const QuizPlace = createContext<{ readonly place: string | null; readonly next: (() => void) | null }>(
  {
    place: null,
    next: null,
  },
);
