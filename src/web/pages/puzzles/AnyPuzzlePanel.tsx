import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { LazyBriefPanel } from '#/web/cards/brief/LazyBriefPanel';
import { PuzzlePanel } from '#/web/puzzle';
import type { PuzzlePanelProps } from '#/web/puzzle/puzzle-panel-props';
import { formatGoalQuery } from './use-goal-selection';
import { useSiteUrl } from './use-site-url';

type Props = Omit<PuzzlePanelProps, 'loaded' | 'getShareUrl'> & { loaded: LoadedPuzzle };

/** The panel for a puzzle of any kind, including a brief. It stores nothing. */
export function AnyPuzzlePanel({ loaded, ...props }: Props) {
  const { id } = loaded.puzzle;
  const getUrl = useSiteUrl();
  const getShareUrl = (goalId?: string) => getUrl(`/play/${id}/${formatGoalQuery(goalId)}`);
  const panelProps = { ...props, getShareUrl };
  return loaded.module ? (
    <PuzzlePanel key={id} {...panelProps} loaded={loaded} />
  ) : (
    <LazyBriefPanel key={id} {...panelProps} loaded={loaded} />
  );
}
