import { useMemo } from 'react';
import { findDefaultChart } from '#/course/puzzles/default-chart';
import { readDefaultDiagram } from '#/course/puzzles/default-diagram';
import { listScriptedBars } from '#/course/puzzles/fault-bars';
import { getStartUs } from '#/course/puzzles/fault-spans';
import { Judge } from '#/course/puzzles/judge';
import type { Micros } from '#/engine/sim';
import { RunChart } from '#/web/puzzle/chart/RunChart';
import { usePlayhead } from '#/web/puzzle/playback/use-playhead';
import { usePlayer } from '#/web/stage/player-context';
import { Timeline } from '#/web/timeline/Timeline';

interface AnswerTimelineProps {
  /** Where playback ends, or null for the end of the run. */
  stopUs: Micros | null;
  /** Draws only as far as the run has played. */
  isResultPending: boolean;
}

/** The timeline of an answered question's run: a chart under load, or else lanes. Needs a `PlayerProvider`. */
export function AnswerTimeline({ stopUs, isResultPending }: AnswerTimelineProps) {
  const player = usePlayer();
  const playhead = usePlayhead(player, stopUs);
  const { history, chart, diagram, faults } = useMemo(() => {
    const { scenario, module } = player;
    const run = player.finishedRun();
    const { history, trace, view } = run;
    const chart = findDefaultChart(run);
    const judge = new Judge(scenario, module, run, true);
    return {
      history,
      chart,
      diagram: chart ? undefined : readDefaultDiagram({ scenario, module, trace, view, judge }),
      faults: listScriptedBars(scenario, module, trace),
    };
  }, [player]);
  const axis = { from: getStartUs(player.scenario), to: playhead.end, unit: 'time' } as const;
  return (
    <Timeline
      axis={axis}
      playhead={playhead}
      extent={isResultPending ? 'played' : 'whole'}
      diagram={diagram}
      chart={
        chart && (
          <RunChart
            chart={chart}
            untilUs={axis.to}
            history={isResultPending ? undefined : history}
            isPreview={false}
          />
        )
      }
      faults={faults.filter(({ span }) => span.fromUs <= axis.to)}
    />
  );
}
