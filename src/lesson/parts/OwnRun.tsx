/** A piece of text with a run of its own, which the lesson's figure shows while that text is read. */

import { type ReactNode, useMemo } from 'react';
import { ToFigure } from '../page/ToFigure';
import { useTurn } from '../page/use-turn';
import { usePlayer, type Wanted } from '../players/use-player';

export function OwnRun({ part, children, ...wanted }: Wanted & { part: string; children: ReactNode }) {
  const player = usePlayer(wanted);
  const label = wanted.scenario.title;
  const { ref, show } = useTurn(useMemo(() => ({ player, label }), [player, label]));
  return (
    <div ref={ref} data-part={part}>
      <ToFigure show={show} />
      {children}
    </div>
  );
}
