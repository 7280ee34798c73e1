/** The controls of a Defend, with the results of its tests. */

import { type ReactNode, useMemo } from 'react';
import { changeDefence, type Defence, hasSingleChoice } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { getTrialOutcome, judgeDay } from '#/course/puzzles/outcome';
import { getTrialResults } from '#/course/puzzles/solution';
import type { Choice, DefendPuzzle, Trial } from '#/course/schema/puzzle';
import { getScene } from '#/engine/presentation/scenes';
import { PlayerProvider } from '#/web/stage/player-context';
import { attachUnits, cx, useMediaQuery, VisuallyHidden } from '#/web/ui';
import { LimitBounds, LimitMeters, LimitValues } from '../chart/LimitMeters';
import { CompactSlider } from '../controls/CompactSlider';
import styles from '../controls/Controls.module.css';
import { OptionButton, OptionRow } from '../controls/OptionButton';
import { TrialMark } from './TrialView';
import type { DefendState } from './use-defend';

/** Longer labels take half of a row. */
const MAX_SHORT_LABEL_LENGTH = 16;
/** Two lines of a cell. */
const MAX_CELL_LENGTH = 28;
/** The controls stand below the stage, and the two share a low screen. */
const PHONE_QUERY = '(width < 40rem) and (height < 50rem)';
/** More rows of a grid fit neither below a phone's stage nor above a laptop's lanes. */
const MAX_SHORT_GRID_ROWS = 3;

interface ControlProps {
  state: DefendState;
}

interface TestProps extends ControlProps {
  defence: Defence;
  index: number;
}

const getLabel = ({ options }: Defence) => options[0]?.label ?? '';
const hasLongLabels = (defences: readonly Defence[]) =>
  defences.some((defence) => getLabel(defence).length > MAX_SHORT_LABEL_LENGTH);
const isPicked = ({ showing, flow }: DefendState, { id }: Defence) =>
  showing.defence.id === id && !flow.matches('concluded');

/** Plays one trial of a defence, and shows its result once that is known. */
function TestButton({ state, defence, index, children }: TestProps & { children: ReactNode }) {
  const result = state.isTested(defence, index)
    ? getTrialResults(state.loaded.solution, defence.id)[index]
    : undefined;
  return (
    <button
      type="button"
      className={cx(styles.test, result && (result.holds ? styles.passed : styles.failed))}
      aria-current={isPicked(state, defence) && state.showing.trialIndex === index}
      data-part="test"
      disabled={defence.options.length === 0}
      onClick={() => state.test(defence, index)}
    >
      {result ? <TrialMark holds={result.holds} /> : <VisuallyHidden>Not tested: </VisuallyHidden>}
      {children}
    </button>
  );
}

function CellText({ state, defence, index }: TestProps) {
  const { puzzle, module, solution } = state.loaded;
  const text = useMemo(() => {
    const trial = puzzle.trials[index] as Trial;
    const attack = findAttack({ puzzle, module, solution }, defence, index);
    return getTrialOutcome(puzzle, trial, attack?.createJudge() ?? judgeDay(puzzle, module, defence, trial))
      .text;
  }, [puzzle, module, solution, defence, index]);
  return text.length > MAX_CELL_LENGTH ? <VisuallyHidden>{text}</VisuallyHidden> : attachUnits(text);
}

function DefenceButton({ state, defence }: Omit<TestProps, 'index'>) {
  return (
    <OptionButton
      isPicked={isPicked(state, defence)}
      data-defence={defence.id}
      onClick={() => state.test(defence)}
    >
      {attachUnits(getLabel(defence))}
    </OptionButton>
  );
}

/** A row for each defence, and a column for each trial. */
function TestGrid({ state }: ControlProps) {
  const { puzzle, defences } = state;
  return (
    <table className={cx(styles.grid, hasLongLabels(defences) && styles.longLabels)}>
      <thead>
        <tr>
          <th scope="col">{puzzle.choices[0]?.label}</th>
          {puzzle.trials.map(({ title }) => (
            <th key={title} scope="col">
              {attachUnits(title)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {defences.map((defence) => (
          <tr key={defence.id}>
            <th scope="row">
              <DefenceButton state={state} defence={defence} />
            </th>
            {puzzle.trials.map(({ title }, index) => (
              <td key={title}>
                <TestButton state={state} defence={defence} index={index}>
                  {state.isTested(defence, index) ? (
                    <CellText state={state} defence={defence} index={index} />
                  ) : (
                    '?'
                  )}
                </TestButton>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function ChoiceControl({ state, choice, index }: ControlProps & { choice: Choice; index: number }) {
  const { label, options, isSlider } = choice;
  const { defence } = state.showing;
  const picked = options.findIndex(({ id }) => id === defence.options[index]?.id);
  const getOption = (stop: number) => options[stop] as Choice['options'][number];
  const withOption = (stop: number) => changeDefence(defence, index, getOption(stop));
  if (isSlider) {
    return (
      <div className={styles.slider}>
        <CompactSlider
          label={label}
          min={0}
          max={options.length - 1}
          step={1}
          value={picked}
          format={(stop) => attachUnits(getOption(stop).label)}
          onDrag={(stop) => state.slide(withOption(stop))}
          onRelease={(stop) => state.releaseSlider(withOption(stop))}
          onCancel={state.cancelSlide}
        />
      </div>
    );
  }
  return (
    <OptionRow label={label}>
      {options.map((option, stop) => (
        <OptionButton
          key={option.id}
          isPicked={stop === picked}
          data-option={`${index} ${option.id}`}
          onClick={() => state.test(withOption(stop))}
        >
          {attachUnits(option.label)}
        </OptionButton>
      ))}
    </OptionRow>
  );
}

/** Whether each test's button has its numbers, so that the stage needs no caption. */
export const hasLimits = ({ trials }: DefendPuzzle): boolean => trials.some(({ limits }) => limits);

/**
 * A title names a bad day, so a tick before it needs the word “Test”, which the legend has unless there are limits.
 * A single test needs no name, and its tick stands beside its numbers.
 */
function TestTitle({ puzzle, title }: { puzzle: DefendPuzzle; title: string }) {
  if (puzzle.trials.length === 1) return <VisuallyHidden>{title}</VisuallyHidden>;
  return attachUnits(hasLimits(puzzle) ? `Test: ${title}` : title);
}

function TestLimits({ state, index }: Omit<TestProps, 'defence'>) {
  const { puzzle, runs, results, showing } = state;
  const limits = puzzle.trials[index]?.limits;
  const [run] = runs;
  if (!limits) return null;
  if (run.index !== index || !run.player) {
    const values = state.isTested(showing.defence, index) && results[index]?.values;
    return values ? (
      <LimitValues limits={limits} values={values} hasEnded />
    ) : (
      <LimitBounds limits={limits} />
    );
  }
  return (
    <PlayerProvider value={run.player}>
      <LimitMeters limits={limits} hasEnded={run.hasEnded} />
    </PlayerProvider>
  );
}

const hasManyRows = ({ puzzle, defences }: DefendState): boolean =>
  defences.length + (puzzle.isDilemma ? 1 : 0) > MAX_SHORT_GRID_ROWS;

/** Whether the grid is too high for the usual rail, or its cells would be too narrow there. */
export const isGridLarge = (state: DefendState): boolean =>
  hasManyRows(state) || (state.puzzle.trials.length > 2 && hasLongLabels(state.defences));

/** Whether the tests are shown as a grid, whose cells have their outcomes. */
export function useHasGrid(state: DefendState): boolean {
  const { puzzle, loaded } = state;
  const isTooTall = useMediaQuery(PHONE_QUERY) && hasManyRows(state);
  const isSceneCompact = getScene(puzzle.scenario, loaded.module).size !== undefined;
  return (
    hasSingleChoice(puzzle) &&
    puzzle.trials.length > 1 &&
    !puzzle.viewpoint &&
    !hasLimits(puzzle) &&
    isSceneCompact &&
    !isTooTall
  );
}

export function DefenceControls({ state, hasGrid }: ControlProps & { hasGrid: boolean }) {
  const { puzzle, defences, flow, showing } = state;
  const { choices, trials, viewpoint, isDilemma } = puzzle;
  const listsTrials = (trials.length > 1 || hasLimits(puzzle)) && !viewpoint;
  const impossible = isDilemma && (
    <OptionButton
      isPicked={flow.matches('concluded')}
      isHeldBack={state.holdsBack}
      onClick={state.declareImpossible}
    >
      It can’t be done
    </OptionButton>
  );
  const tests = listsTrials && (
    <fieldset className={cx(styles.group, styles.tests, hasLimits(puzzle) && styles.withLimits)}>
      <legend className={hasLimits(puzzle) ? 'visually-hidden' : undefined}>Tests</legend>
      {trials.map(({ title }, index) => (
        <TestButton key={title} state={state} defence={showing.defence} index={index}>
          <TestTitle puzzle={puzzle} title={title} /> <TestLimits state={state} index={index} />
        </TestButton>
      ))}
    </fieldset>
  );
  if (!hasSingleChoice(puzzle)) {
    return (
      <>
        {choices.map((choice, index) => (
          <ChoiceControl key={choice.label} state={state} choice={choice} index={index} />
        ))}
        {tests}
        {impossible}
      </>
    );
  }
  if (hasGrid) {
    return (
      <>
        <TestGrid state={state} />
        {impossible}
      </>
    );
  }
  return (
    <>
      <fieldset
        className={cx(styles.group, !viewpoint && hasLongLabels(defences) && styles.pairs)}
        aria-label={choices[0]?.label}
      >
        {defences.map((defence) => (
          <DefenceButton key={defence.id} state={state} defence={defence} />
        ))}
        {impossible}
      </fieldset>
      {tests}
    </>
  );
}
