/**
 * The lattice of consistency models, strongest first, as buttons that show their verdicts. An edge means that
 * the upper model implies the lower one.
 */

import type { ModelName } from '#/engine/checkers';
import { cx } from '#/web/ui';
import type { Verdicts } from './check-machine';
import styles from './Lattice.module.css';
import { COLUMNS, edges, modelsInReadingOrder, positions, ROWS } from './lattice-layout';
import { MODEL_LABELS, VERDICT_LABELS } from './model-labels';
import { VerdictIcon } from './VerdictIcon';

export interface LatticeProps {
  verdicts: Verdicts;
  /** The models whose verdict belongs to the current draft. */
  currentModels: readonly ModelName[] | 'all';
  selected: ModelName | null;
  onSelect: (model: ModelName) => void;
}

/** Returns a model's centre, on a grid of 100 units per cell. */
const getCentre = (model: ModelName): readonly [number, number] => [
  positions[model].x * 100,
  positions[model].y * 100 + 50,
];

export function Lattice({ verdicts, currentModels, selected, onSelect }: LatticeProps) {
  const getVerdict = (model: ModelName) => verdicts[model]?.result.verdict ?? 'none';
  return (
    <div className={styles.lattice} data-part="lattice">
      <svg
        className={styles.lines}
        viewBox={`0 0 ${COLUMNS * 100} ${ROWS * 100}`}
        preserveAspectRatio="none"
        aria-hidden="true"
        focusable="false"
      >
        {edges.map(([stronger, weaker]) => {
          const [[x1, y1], [x2, y2]] = [getCentre(stronger), getCentre(weaker)];
          const isBoundary = getVerdict(stronger) === 'violated' && getVerdict(weaker) === 'ok';
          return (
            <path
              key={`${stronger} ${weaker}`}
              className={cx(styles.line, isBoundary && styles.boundary)}
              d={`M${x1} ${y1}L${x2} ${y2}`}
            />
          );
        })}
      </svg>
      <ul className={styles.models} aria-label="Models, strongest first">
        {modelsInReadingOrder.map((model) => {
          const verdict = getVerdict(model);
          const isStale = currentModels !== 'all' && !currentModels.includes(model);
          return (
            <li key={model} className={styles[model]}>
              <button
                type="button"
                className={cx(styles.model, styles[`is-${verdict}`], isStale && styles.stale)}
                aria-pressed={selected === model}
                data-model={model}
                data-verdict={verdict}
                onClick={() => onSelect(model)}
              >
                <VerdictIcon verdict={verdict} />
                <span className={styles.name}>
                  {MODEL_LABELS[model].name}
                  <span className="visually-hidden">: </span>
                </span>
                <span className={styles.verdict}>{VERDICT_LABELS[verdict]}</span>
              </button>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
