/** After a won Defend in a lesson without a sandbox: the learner attacks their own defence with the fault tools, and the spec judges. */

import { useMemo, useState } from 'react';
import { type Defence, formatDefence, getDefenceVariant } from '#/course/puzzles/defend';
import type { DefendPuzzle } from '#/course/schema/puzzle';
import { Button } from '#/web/ui';
import { LiveTimeline } from './LiveTimeline';
import {
  describeActivity,
  handleLiveKey,
  LiveControls,
  LiveStage,
  LiveTools,
  listLiveMenuItems,
} from './live-parts';
import { PuzzleFrame } from './PuzzleFrame';
import type { PuzzlePanelProps } from './puzzle-panel-props';
import { useLiveRun } from './use-live-run';

interface FreePlayPanelProps {
  panel: PuzzlePanelProps<DefendPuzzle>;
  defence: Defence;
  onClose: () => void;
}

export function FreePlayPanel({ panel, defence, onClose }: FreePlayPanelProps) {
  const { loaded, onOpenInLab } = panel;
  const { puzzle, module } = loaded;
  const system = useMemo(
    () => ({ scenario: puzzle.scenario, chart: puzzle.chart, variant: getDefenceVariant(puzzle, defence) }),
    [puzzle, defence],
  );
  const [moveIds, setMoveIds] = useState<readonly string[]>([]);
  const run = useLiveRun({ system, module, moveIds, onChange: setMoveIds });
  const result = useMemo(() => run.judge?.getResult(), [run.judge]);
  const invitation = {
    text: 'It has passed our tests, but those are only a few cases. Try any fault on it.',
  };
  return (
    <PuzzleFrame
      panel={panel}
      hasStarted
      goals={<p>{`Your design: ${formatDefence(puzzle, defence)}`}</p>}
      stage={<LiveStage run={run} />}
      timeline={<LiveTimeline run={run} />}
      result={
        describeActivity(run) ??
        (result
          ? { verdict: 'With your faults:', headline: result.text, text: result.why, isAway: !run.hasEnded }
          : invitation)
      }
      controls={
        <>
          <LiveControls run={run} />
          <Button autoFocus onClick={onClose}>
            Back to the tests
          </Button>
        </>
      }
      tools={<LiveTools run={run} />}
      onHint={undefined}
      onShowSolution={undefined}
      onOpenInLab={onOpenInLab && (() => onOpenInLab(run.setup))}
      menuItems={listLiveMenuItems(run)}
      onKeyDown={(event) => handleLiveKey(event, run)}
    />
  );
}
