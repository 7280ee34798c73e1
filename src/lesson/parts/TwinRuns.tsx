/** Two runs on one cursor, as a comparison: the same seed and the same faults, one thing changed. */

import { useEffect, useState } from 'react';
import { Comparison } from '#/figure';
import { Twin } from '#/player';
import type { Variant } from '#/scenario/schema/scenario';
import { useLesson } from '../page/LessonContext';
import { halvesOf } from '../players/twin-halves';
import { createPlayer } from '../players/use-player';

export interface TwinRunsProps {
  left: Variant;
  right: Variant;
  names: { readonly left: string; readonly right: string };
  /** The one thing changed in the right one, as a clause. */
  differs: string;
}

export function TwinRuns({ left, right, names, differs }: TwinRunsProps) {
  const { lab, figures } = useLesson();
  const [{ twin, halves, partsAt }] = useState(() => {
    const { scenario, module } = lab;
    const player = (variant: Variant) => createPlayer({ scenario, module, variant, opening: { atUs: 0 } });
    const made = new Twin(player(left), player(right));
    // It opens with both results, and what led to them.
    made.seek(made.shared.film().end);
    // A long run would go on by itself while React takes over the page, and differ from what the server drew.
    if (!made.shared.isAtEnd()) made.seek(0);
    return { twin: made, halves: halvesOf(made), partsAt: made.sameUntil() };
  });

  useEffect(() => {
    if (!twin.shared.isAtEnd()) twin.seek(twin.shared.film().end);
    const stops = [figures.add(twin.left), figures.add(twin.right)];
    return () => {
      for (const stop of stops) stop();
      twin.shared.pause();
    };
  }, [twin, figures]);

  return <Comparison {...halves} names={names} differs={differs} partsAt={partsAt} />;
}
