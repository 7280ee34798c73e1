/** The controls of a Defend, with the results of its tests. */

import { type ReactNode, useMemo } from 'react';
import { changeDesign, type Design, hasSingleChoice } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { getTrialOutcome, judgeDay } from '#/course/puzzles/outcome';
import { getTrialResults } from '#/course/puzzles/solution';
import type { Choice, Trial } from '#/course/schema/puzzle';
import { getScene } from '#/engine/presentation/scenes';
import { CompactSlider } from '#/web/figure/controls/CompactSlider';
import { attachUnits, cx, useMediaQuery, VisuallyHidden } from '#/web/ui';
import styles from './Controls.module.css';
import { formatLimit } from './chart/LimitMeters';
import { OptionButton, OptionRow } from './OptionButton';
import { TrialMark } from './TrialView';
import type { DefendState } from './use-defend';

/** Longer labels take half of a row. */
const MAX_SHORT_LABEL_LENGTH = 16;
/** Two lines of a cell. */
const MAX_CELL_LENGTH = 28;
/** The controls stand below the stage, and the two share a low screen. */
const PHONE_QUERY = '(width < 40rem) and (height < 50rem)';
/** More rows of a grid would make the stage too small to read. */
const MAX_PHONE_ROWS = 3;

interface ControlProps {
  state: DefendState;
}

interface TestProps extends ControlProps {
  design: Design;
  index: number;
}

const getLabel = ({ options }: Design) => options[0]?.label ?? '';
const hasLongLabels = (designs: readonly Design[]) =>
  designs.some((design) => getLabel(design).length > MAX_SHORT_LABEL_LENGTH);
const isPicked = ({ showing, flow }: DefendState, { id }: Design) =>
  showing.design.id === id && !flow.matches('concluded');

/** Plays one trial of a design, and shows its result once that is known. */
function TestButton({ state, design, index, children }: TestProps & { children: ReactNode }) {
  const result = state.isKnown(design, index)
    ? getTrialResults(state.loaded.solution, design.id)[index]
    : undefined;
  return (
    <button
      type="button"
      className={cx(styles.test, result && (result.holds ? styles.passed : styles.failed))}
      aria-current={isPicked(state, design) && state.showing.trialIndex === index}
      data-part="test"
      disabled={design.options.length === 0}
      onClick={() => state.test(design, index)}
    >
      {result ? <TrialMark holds={result.holds} /> : <VisuallyHidden>Not tested: </VisuallyHidden>}
      {children}
    </button>
  );
}

function CellText({ state, design, index }: TestProps) {
  const { puzzle, module, solution } = state.loaded;
  const text = useMemo(() => {
    const trial = puzzle.trials[index] as Trial;
    const attack = findAttack({ puzzle, module, solution }, design, index);
    return getTrialOutcome(puzzle, trial, attack?.createJudge() ?? judgeDay(puzzle, module, design, trial))
      .text;
  }, [puzzle, module, solution, design, index]);
  return text.length > MAX_CELL_LENGTH ? <VisuallyHidden>{text}</VisuallyHidden> : attachUnits(text);
}

function DesignButton({ state, design }: Omit<TestProps, 'index'>) {
  return (
    <OptionButton
      isPicked={isPicked(state, design)}
      data-design={design.id}
      onClick={() => state.test(design)}
    >
      {attachUnits(getLabel(design))}
    </OptionButton>
  );
}

/** A row for each design, and a column for each trial. */
function TestGrid({ state }: ControlProps) {
  const { puzzle, designs } = state;
  return (
    <table className={cx(styles.grid, hasLongLabels(designs) && styles.longLabels)}>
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
        {designs.map((design) => (
          <tr key={design.id}>
            <th scope="row">
              <DesignButton state={state} design={design} />
            </th>
            {puzzle.trials.map(({ title }, index) => (
              <td key={title}>
                <TestButton state={state} design={design} index={index}>
                  {state.isKnown(design, index) ? (
                    <CellText state={state} design={design} index={index} />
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
  const { design } = state.showing;
  const picked = options.findIndex(({ id }) => id === design.options[index]?.id);
  const getOption = (stop: number) => options[stop] as Choice['options'][number];
  const withOption = (stop: number) => changeDesign(design, index, getOption(stop));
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

export function DesignControls({ state }: ControlProps) {
  const { puzzle, designs, flow, showing } = state;
  const { choices, trials, viewpoint, isDilemma } = puzzle;
  const isPhone = useMediaQuery(PHONE_QUERY);
  const listsTrials = trials.length > 1 && !viewpoint;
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
    <fieldset className={styles.group} aria-label="Tests">
      {trials.map(({ title, limits }, index) => (
        <TestButton key={title} state={state} design={showing.design} index={index}>
          {attachUnits(title)}{' '}
          {limits?.map((limit, i) => (
            <span key={limit.label} className={styles.limit}>
              {formatLimit(
                limit,
                state.isKnown(showing.design, index) ? state.results[index]?.values?.[i] : null,
              )}
            </span>
          ))}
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
  const isSceneCompact = getScene(puzzle.scenario, state.loaded.module).size !== undefined;
  const isGridTooTall = isPhone && designs.length + (isDilemma ? 1 : 0) > MAX_PHONE_ROWS;
  if (listsTrials && isSceneCompact && !isGridTooTall) {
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
        className={cx(styles.group, !viewpoint && hasLongLabels(designs) && styles.pairs)}
        aria-label={choices[0]?.label}
      >
        {designs.map((design) => (
          <DesignButton key={design.id} state={state} design={design} />
        ))}
        {impossible}
      </fieldset>
      {tests}
    </>
  );
}
