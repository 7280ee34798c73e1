/** A lesson's playground, whose goals are saved in the progress. */

import { SETTINGS_PARAMETER } from '#/course/playground/settings-link';
import { getGoalKey } from '#/course/puzzles/playground-keys';
import { PlaygroundPanel, type PlaygroundPanelProps } from '#/web/playground/PlaygroundPanel';
import { getPuzzleProgress, type Progress } from '#/web/progress/progress';
import { saveUngradedPlay } from '#/web/progress/use-progress';
import { ActiveRegion } from '#/web/puzzle/frame/ActiveRegion';
import { useSearch } from '#/web/router';
import { usePlaygroundAddresses } from './use-playground-addresses';

interface SavedPlaygroundProps extends Pick<PlaygroundPanelProps, 'playground' | 'next' | 'isStandalone'> {
  slug: string;
  progress: Progress;
}

export function SavedPlayground({ slug, progress, ...props }: SavedPlaygroundProps) {
  const linkText = new URLSearchParams(useSearch()).get(SETTINGS_PARAMETER);
  const addresses = usePlaygroundAddresses(slug, props.isStandalone, props.playground.largerSize);
  return (
    <ActiveRegion>
      <PlaygroundPanel
        {...props}
        key={linkText}
        linkText={linkText}
        addresses={addresses}
        metIds={props.playground.goals.flatMap(({ id }) =>
          getPuzzleProgress(progress, getGoalKey(slug, id)).best ? id : [],
        )}
        onGoalMet={(id) => saveUngradedPlay(getGoalKey(slug, id), { moves: [], hints: 0, best: [] })}
      />
    </ActiveRegion>
  );
}
