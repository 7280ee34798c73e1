/** Any system in the puzzles' frame, with every fault and setting. It stores nothing: the page passes the moves in. */

import { type ReactNode, useId, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { listLabBars } from '#/course/lab/lab-bars';
import type { LabSystem } from '#/course/lab/lab-system';
import { readDefaultDiagram } from '#/course/puzzles/default-diagram';
import type { ProtocolModule } from '#/engine/contracts';
import { formatReason, type Result } from '#/engine/results/result';
import { getSpec } from '#/engine/results/snapshot';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { PuzzleFrame, StageBox } from '#/web/puzzle/frame/PuzzleFrame';
import type { ResultLine } from '#/web/puzzle/frame/ResultSentence';
import { LiveTimeline } from '#/web/puzzle/live/LiveTimeline';
import type { Cue } from '#/web/puzzle/live/live-machine';
import {
  describeActivity,
  handleLiveKey,
  LiveControls,
  LiveStage,
  UndoButtons,
} from '#/web/puzzle/live/live-parts';
import { type LiveRun, useLiveRun } from '#/web/puzzle/live/use-live-run';
import { PlayButton, SkipButton, StepButton } from '#/web/puzzle/playback/playback';
import { PlayerProvider } from '#/web/stage/player-context';
import { Stage } from '#/web/stage/Stage';
import { attachUnits, BackIcon, cx, getPanelProps, IconButton, Tabs } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';
import { createLabEditor } from './create-lab-editor';
import { EventList } from './EventList';
import { LabBand } from './LabBand';
import { LabMenu } from './LabMenu';
import styles from './LabPanel.module.css';
import type { LabPart } from './lab-parts';
import { listLabPromises } from './list-lab-promises';
import { NodeState } from './NodeState';
import { Requests } from './Requests';
import { FailureSlider, Settings } from './Settings';
import { useHasRestarted } from './use-has-restarted';

const PROMPT = 'Pick a node to crash it, or use a tool. The fault begins at the time on screen.';
const ENDED_PROMPT = 'Pick a node to crash it, or use a tool. The run starts again with that fault.';
const RESTART_NOTE = 'The run started again with your change.';

export interface LabPanelProps {
  /** As a link names it. */
  scenario: Scenario;
  module: ProtocolModule;
  /** Must keep its identity between renders. */
  system: LabSystem;
  moveIds: readonly string[];
  onChange: (moveIds: readonly string[]) => void;
  cue: Cue;
  /** Turns a path such as `/lab/` into a full address. */
  getUrl: (path: string) => string;
  hidden?: readonly LabPart[] | undefined;
}

/** The summary is about the scenario's default run, which a move or a link's settings can make false. */
function describeScenario({ summary }: Scenario, { variant = {} }: LabSystem, hasMoves: boolean): string {
  const hasSettings = Object.values(variant).some(
    (value) => typeof value === 'number' || Object.keys(value ?? {}).length > 0,
  );
  return hasMoves || hasSettings ? `This run has changes. Without them: ${summary}` : summary;
}

/** The band says what has failed. Any other result is told here, before its reason. */
function describeEnding(result: Result): ReactNode {
  if (result.status === 'violated' || result.status === 'degraded') return formatReason(result);
  return (
    <>
      <strong data-part="ending">
        <InlineCode text={result.text} />
      </strong>{' '}
      {attachUnits(formatReason(result))}
    </>
  );
}

/** A suggested repair is for the end of the run. At the start of its fault, it would only remove that. */
function describeMoment(run: LiveRun): ReactNode {
  const { player } = run.prepared;
  const { hasEnded, pausedUs } = run.playback;
  if (hasEnded) return describeEnding(player.finalResult());
  return pausedUs === null ? '' : 'Paused. Press Play to see what happens next.';
}

/** The band shows the verdict. The headline is only announced, in place of the list. */
function getVerdict({ status, text, uncoveredShortfall }: Result): ResultLine {
  if (status === 'violated') return { verdict: 'Broken', tone: 'broken', headline: text };
  const failure = status === 'degraded' ? text : uncoveredShortfall;
  if (failure) return { verdict: 'Degraded', headline: `Failed: ${failure}` };
  return { verdict: status === 'untested' ? 'Not checked' : 'Not broken', headline: '' };
}

function describeResult(
  run: LiveRun,
  ending: Result | null,
  hasLanes: boolean,
  hasRestarted: boolean,
): ResultLine {
  const { error } = run.prepared.player;
  if (error !== null)
    return { headline: 'This run stops early', text: `${error} Undo your last change, or press Reset.` };
  const text = (
    <>
      {hasRestarted && <strong>{RESTART_NOTE} </strong>}
      {describeMoment(run)}
    </>
  );
  const line = describeActivity(run, hasLanes) ?? { text };
  return ending ? { ...getVerdict(ending), ...line } : line;
}

interface PartProps {
  run: LiveRun;
  system: LabSystem;
  shows: (part: LabPart) => boolean;
}

const showsLanes = ({ chart }: LabSystem, shows: PartProps['shows']) => !chart && shows('timeline');

function LabTimeline({ run, system, shows }: PartProps) {
  const { player, judge, setup } = run.prepared;
  const { committedMoves } = run.edits;
  const hasLanes = showsLanes(system, shows);
  const diagram = useMemo(() => {
    if (!hasLanes) return undefined;
    return readDefaultDiagram({
      ...judge.run,
      scenario: player.scenario,
      module: player.module,
      judge,
    });
  }, [hasLanes, judge, player]);
  const faults = useMemo(
    () => listLabBars(system, player.module, committedMoves, setup, player.recording.trace),
    [system, player, committedMoves, setup],
  );
  return (
    <LiveTimeline
      run={run}
      diagram={diagram}
      faults={faults}
      hidesChart={!shows('charts')}
      isReadOnly={!shows('faults')}
    />
  );
}

function LabTabs({ run, system, shows }: PartProps) {
  const id = useId();
  const panelRef = useRef<HTMLDivElement>(null);
  const [choice, setChoice] = useState('faults');
  const faults = (
    <>
      {shows('faults') && <LiveControls run={run} hasMenuTool />}
      {shows('controls') && <Requests run={run} />}
      {shows('controls') && <FailureSlider run={run} system={system} />}
    </>
  );
  const tabs = [
    (shows('faults') || shows('controls')) && { value: 'faults', label: 'Faults', content: faults },
    shows('knobs') && {
      value: 'settings',
      label: 'Settings',
      content: <Settings run={run} system={system} />,
    },
    shows('log') && { value: 'events', label: 'Events', content: <EventList onSeek={run.playback.seek} /> },
    shows('inspector') && { value: 'state', label: 'State', content: <NodeState /> },
  ].filter((tab) => tab !== false);
  const tab = tabs.find(({ value }) => value === choice) ?? tabs[0];
  if (!tab) return null;

  function choose(value: string): void {
    flushSync(() => setChoice(value));
    // On a phone, the tab opens below the screen.
    panelRef.current?.scrollIntoView({ block: 'nearest' });
  }

  return (
    <>
      <Tabs
        id={id}
        label="Controls"
        tabs={tabs}
        value={tab.value}
        onChange={choose}
        className={styles.tabs}
      />
      <div
        ref={panelRef}
        key={tab.value}
        {...getPanelProps(id, tab.value, tab.value)}
        className={styles.tabPanel}
      >
        {tab.content}
      </div>
    </>
  );
}

export function LabPanel(props: LabPanelProps) {
  const { scenario, module, system, moveIds, onChange, cue, getUrl, hidden = [] } = props;
  const run = useLiveRun({
    system,
    module,
    moveIds,
    onChange,
    initialCue: cue,
    isFreePlay: true,
    delaysVerdict: true,
  });
  const { playback } = run;
  const { player } = run.prepared;
  const shows = (part: LabPart) => !hidden.includes(part);
  const canEdit = shows('faults') || shows('controls') || shows('knobs');
  const rules = describeScenario(scenario, system, run.edits.moves.length > 0);
  // An embed without playback has no way to reach the end.
  const showsEnding = playback.isEndKnown || !shows('playback');
  const ending = showsEnding && player.error === null ? player.finalResult() : null;
  const hasRestarted = useHasRestarted(run);
  const result = describeResult(run, ending, shows('playback') && showsLanes(system, shows), hasRestarted);
  const prompt = run.playedTry.beginsNow ? PROMPT : ENDED_PROMPT;
  const stage = shows('faults') ? (
    <LiveStage run={run} createEditor={createLabEditor} />
  ) : (
    <StageBox>
      <Stage />
    </StageBox>
  );
  return (
    <PlayerProvider value={player}>
      <div className={cx(styles.lab, player.scene.size && styles.compact)} data-part="lab">
        <PuzzleFrame
          layout="lab"
          hasNoGoal
          hasLargeRail
          band={
            <LabBand
              badge={result.verdict ?? 'No result yet'}
              tone={result.tone}
              description={rules}
              promises={listLabPromises(getSpec(player.scenario, module), ending)}
            />
          }
          stage={stage}
          timeline={shows('playback') && <LabTimeline run={run} system={system} shows={shows} />}
          result={result}
          prompt={shows('faults') ? prompt : undefined}
          controls={<LabTabs run={run} system={system} shows={shows} />}
          tools={
            <>
              {shows('playback') && (
                <>
                  <IconButton label="Step back" icon={<BackIcon />} onClick={playback.stepBack} />
                  <PlayButton playback={playback} />
                  <StepButton playback={playback} />
                  <SkipButton playback={playback} />
                </>
              )}
              {canEdit && <UndoButtons run={run} />}
            </>
          }
          onKeyDown={(event) => canEdit && handleLiveKey(event, run)}
          help={<LabMenu run={run} scenario={scenario} getUrl={getUrl} />}
        />
      </div>
    </PlayerProvider>
  );
}
