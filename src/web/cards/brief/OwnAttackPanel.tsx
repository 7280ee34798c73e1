import { useMemo, useState } from 'react';
import { loadSharedDare } from '#/course/cards/dares/dare-play';
import type { LoadedBrief, SavedPlay } from '#/course/puzzles/solution';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { Button } from '#/web/ui';
import { DarePanel } from '../dare/DarePanel';
import { getDarePath } from '../dare/dare-link';

const UNPLAYED: SavedPlay = { moves: [], hints: 0, best: null };

interface OwnAttackPanelProps extends Pick<BriefPanelProps, 'renderTitle'> {
  loaded: LoadedBrief;
  /** The id of a design that can run, from `formatArrangement`. */
  design: string;
  onBack: () => void;
}

/** Lets learners attack their own design for a brief by hand. It asks for no verdict, and saves nothing. */
export function OwnAttackPanel({ loaded, design, renderTitle, onBack }: OwnAttackPanelProps) {
  const dare = useMemo(() => loadSharedDare(loaded, design, loaded.puzzle.title), [loaded, design]);
  const [saved, setSaved] = useState(UNPLAYED);
  if (!dare) throw new Error(`The design "${design}" can't run.`);
  const back = <Button onClick={onBack}>Back</Button>;
  return (
    <DarePanel
      loaded={dare}
      isOwn
      saved={saved}
      onChange={setSaved}
      sent={null}
      darePath={getDarePath(loaded.puzzle.id, design)}
      renderTitle={renderTitle}
      next={back}
      exit={back}
      onRestart={() => setSaved(UNPLAYED)}
    />
  );
}
