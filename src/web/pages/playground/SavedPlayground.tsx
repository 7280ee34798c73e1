/** A lesson's playground, whose steps are saved in the progress. */

import { getStepKey } from '#/course/puzzles/playground-keys';
import { PlaygroundPanel, type PlaygroundPanelProps } from '#/web/playground/PlaygroundPanel';
import { getPuzzleProgress, type Progress } from '#/web/progress/progress';
import { saveUngradedPlay } from '#/web/progress/use-progress';
import { ActiveRegion } from '#/web/puzzle/frame/ActiveRegion';
import { useCurveWorker } from './use-curve-worker';
import { useLinkedSettings } from './use-linked-settings';
import { usePlaygroundAddresses } from './use-playground-addresses';

interface SavedPlaygroundProps extends Pick<PlaygroundPanelProps, 'playground' | 'next' | 'isStandalone'> {
  slug: string;
  progress: Progress;
}

export function SavedPlayground({ slug, progress, ...props }: SavedPlaygroundProps) {
  const { largerSize, steps } = props.playground;
  const { key, ...link } = useLinkedSettings();
  const addresses = usePlaygroundAddresses(slug, props.isStandalone, largerSize);
  const measureCurve = useCurveWorker(slug, largerSize);
  return (
    <ActiveRegion>
      <PlaygroundPanel
        key={key}
        {...props}
        {...link}
        addresses={addresses}
        measureCurve={measureCurve}
        doneIds={steps.flatMap(({ id }) =>
          getPuzzleProgress(progress, getStepKey(slug, id)).best ? id : [],
        )}
        onStepDone={(id) => saveUngradedPlay(getStepKey(slug, id), { moves: [], hints: 0, best: [] })}
      />
    </ActiveRegion>
  );
}
