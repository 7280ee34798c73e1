/** The parts of the frame for a system that takes faults: a Live puzzle, a sandbox, a won Defend, or the Lab. */

import { type KeyboardEvent, useCallback } from 'react';
import { describeTry } from '#/course/puzzles/describe-try';
import { findSlider, withSliderValue } from '#/course/puzzles/live';
import type { LastingFault } from '#/course/puzzles/live-moves';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import { formatWithUnit } from '#/engine/scenario/knobs';
import { escapeInvisible } from '#/engine/text-input/escape-invisible';
import { FaultStage } from '#/web/stage/FaultStage';
import { RunProvider } from '#/web/stage/run';
import type { StageModel } from '#/web/stage/stage-model';
import { getToolHint, MAIN_TOOLS, TOOL_ICONS, TOOL_LABELS } from '#/web/stage/stage-tools';
import { Button, cx, getShortcutKey, IconButton, type MenuAction, UndoIcon, WarningIcon } from '#/web/ui';
import { CompactSlider } from '../controls/CompactSlider';
import styles from '../controls/Controls.module.css';
import { OptionButton } from '../controls/OptionButton';
import { type ResultLine, StageBox } from '../frame/PuzzleFrame';
import { PlayButton, SkipButton } from '../playback/playback';
import { withReaction } from '../stages/draw-result';
import { ResultLayer } from '../stages/ResultLayer';
import { createFaultTiming } from './create-fault-timing';
import { createMoveEditor } from './create-move-editor';
import type { LiveRun } from './use-live-run';

interface LiveStageProps {
  run: LiveRun;
  /** Its person reacts on the last frame, unless the learner is picking a target. */
  outcome?: PuzzleOutcome | undefined;
  /** Lets the Lab add its faults. */
  createEditor?: typeof createMoveEditor;
}

export function LiveStage({ run, outcome, createEditor = createMoveEditor }: LiveStageProps) {
  const { player, system, tool, send } = run;
  const editor = createEditor({
    system,
    player,
    moves: run.committedMoves,
    heldUs: run.heldUs,
    play: (moves, atUs) => run.change(moves, { ...run.resumeAt(atUs), atUs, isKnown: run.isPreview }),
    preview: run.preview,
  });
  const reaction = run.hasEnded && !run.isAiming ? outcome?.reaction : undefined;
  const adjustModel = useCallback((model: StageModel) => withReaction(model, reaction), [reaction]);
  return (
    <RunProvider value={player}>
      <StageBox>
        <FaultStage
          tool={tool}
          isToolNew={run.isAiming}
          editor={editor}
          onAct={() => tool === 'menu' && send({ type: 'drop tool' })}
          adjustModel={reaction && adjustModel}
          // Finding room for the speech would slow a drag.
          renderOverlay={(model, fit, motion) =>
            reaction &&
            !run.isPreview && <ResultLayer model={model} fit={fit} motion={motion} reaction={reaction} />
          }
        />
      </StageBox>
    </RunProvider>
  );
}

function LiveSlider({ run }: { run: LiveRun }) {
  const slider = findSlider(run.system);
  if (!slider) return null;
  const { knob, min, max, step, unit, start } = slider;
  const withValue = (value: number) => withSliderValue(run.system, run.committedMoves, value);
  return (
    <div className={styles.slider}>
      <CompactSlider
        label={knob.label}
        min={min}
        max={max}
        step={step}
        value={run.moves.find((move) => move.type === 'slider')?.value ?? start}
        defaultValue={start}
        format={(value) => formatWithUnit(value, unit)}
        onDrag={(value) => run.preview(withValue(value))}
        onRelease={(value) => run.release(withValue(value))}
      />
    </div>
  );
}

const MAX_QUOTED_LENGTH = 40;

const ACTION: readonly LastingFault[] = [{ type: 'action' }];

export function LiveControls({ run }: { run: LiveRun }) {
  const { system, moves, tool, send } = run;
  const { action } = system;
  const hasAction = moves.some(({ type }) => type === 'action');

  function toggleAction(): void {
    const timing = createFaultTiming({ ...run, moves: run.committedMoves });
    const [changed, atUs] = timing.hasAll(ACTION) ? timing.end(ACTION) : timing.begin(ACTION);
    run.change(changed, { atUs });
  }

  return (
    <>
      <fieldset className={cx(styles.group, styles.tools)} aria-label="Faults">
        {action && (
          <OptionButton isPicked={hasAction} onClick={toggleAction}>
            <WarningIcon size={18} />
            {action.label}
          </OptionButton>
        )}
        {[...MAIN_TOOLS, ...(system.lab ? (['menu'] as const) : [])].map((name) => (
          <OptionButton
            key={name}
            isPicked={tool === name}
            data-control={TOOL_LABELS[name]}
            onClick={() =>
              send(tool === name && run.isAiming ? { type: 'drop tool' } : { type: 'pick tool', tool: name })
            }
          >
            {TOOL_ICONS[name]}
            {TOOL_LABELS[name]}
          </OptionButton>
        ))}
      </fieldset>
      <LiveSlider run={run} />
    </>
  );
}

export const LiveTools = ({ run }: { run: LiveRun }) => (
  <>
    <PlayButton playback={run.playback} />
    <SkipButton playback={run.playback} />
    <UndoButtons run={run} />
  </>
);

export function UndoButtons({ run }: { run: LiveRun }) {
  function reset(): void {
    if (!run.system.lab) run.send({ type: 'drop tool' });
    run.change([]);
  }
  return (
    <>
      <IconButton label="Undo" icon={<UndoIcon />} unavailable={!run.canUndo} onClick={run.undo} />
      <Button variant="quiet" onClick={reset}>
        Reset
      </Button>
    </>
  );
}

/** Escape puts the picked tool away, and Ctrl+Z undoes. An open menu and a text field keep their keys. */
export function handleLiveKey(event: KeyboardEvent, run: LiveRun): void {
  if ((event.target as Element).closest('[popover], input:read-write')) return;
  const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && getShortcutKey(event) === 'z';
  if (event.key === 'Escape' && run.tool) run.send({ type: 'drop tool' });
  else if (isUndo && run.canUndo) run.undo();
  else return;
  event.preventDefault();
}

/** Lets the keyboard reach each delay that a pull can. */
export const listLiveMenuItems = ({ send }: LiveRun): readonly MenuAction[] => [
  {
    id: 'faults',
    label: 'Pick a fault from a list',
    onSelect: () => send({ type: 'pick tool', tool: 'menu' }),
  },
];

/**
 * Says how to use a tool that was just picked, that a saved fault was left out, or which faults are playing. Undefined
 * if none of these applies.
 */
export function describeActivity(run: LiveRun): ResultLine | undefined {
  const { tool, player, heldUs, invalidIds } = run;
  if (run.isAiming && tool) {
    const text = (
      <>
        <strong>{getToolHint(tool, player.scene)}</strong>{' '}
        {heldUs !== null && tool !== 'drop' && 'The fault begins at the playhead.'}
      </>
    );
    return { text };
  }
  if (invalidIds.length > 0) {
    const name = escapeInvisible(invalidIds[0]?.slice(0, MAX_QUOTED_LENGTH) ?? '');
    const place = run.system.lab ? 'system' : 'puzzle';
    const text =
      invalidIds.length === 1
        ? `The saved fault “${name}” doesn’t fit this ${place}, so it is left out. Add it again if you need it.`
        : `The saved fault “${name}” and ${invalidIds.length - 1} more don’t fit this ${place}, so they are left out. Add them again if you need them.`;
    return { text };
  }
  if (run.isUntouched || run.judge) return undefined;
  const faults = describeTry(run.system, player.module, run.moves);
  return { text: run.isSolution ? `A solution. ${faults}` : faults };
}
