/** The figure of a lesson's run. Its player is known to the text while it is on the page, and it can be shared. */

import { useEffect, useMemo } from 'react';
import { Figure, type FigureProps } from '#/figure';
import type { Player } from '#/player';
import { useLesson } from '../page/LessonContext';
import { useKeptRuns } from '../progress/use-progress';
import { SavedRuns } from './SavedRuns';
import { sharing } from './share';

export interface RunFigureProps extends Omit<FigureProps, 'run' | 'share' | 'more'> {
  player: Player;
  /** From this page to the top of the lab. */
  base?: string | undefined;
}

export function RunFigure({ player, base = '../../', ...rest }: RunFigureProps) {
  const { figures } = useLesson();
  useEffect(() => figures.add(player), [figures, player]);
  const share = useMemo(() => sharing(player, base), [player, base]);
  const runs = useKeptRuns()[player.scenario.name] ?? [];
  const more =
    runs.length > 0
      ? [{ id: 'runs', label: 'Your runs', panel: <SavedRuns player={player} runs={runs} /> }]
      : undefined;
  return <Figure run={player} share={share} more={more} {...rest} />;
}
