/** The components an author's page may use. Closed and small: what is not here is prose. */

import type { PageWord } from '#/course/verify/page';
import { Checklist, Grid } from './later-parts';
import { Beats } from './parts/Beats';
import { Bet } from './parts/Bet';
import { Bites } from './parts/Bites';
import { Chip } from './parts/Chip';
import { Claims } from './parts/Claims';
import { Hook } from './parts/Hook';
import { Model } from './parts/Model';
import { Quiz } from './parts/Quiz';
import { Sources } from './parts/Sources';
import { Term } from './parts/Term';
import { Twin } from './parts/Twin';
import { World } from './parts/World';
import { Puzzle } from './puzzle/Puzzle';

export const vocabulary = {
  Hook,
  Bet,
  Beats,
  Chip,
  Term,
  Claims,
  Twin,
  World,
  Puzzle,
  Grid,
  Checklist,
  Bites,
  Model,
  Quiz,
  Sources,
} satisfies Readonly<Record<PageWord, unknown>>;
