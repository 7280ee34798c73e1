/** Example histories that separate each pair of adjacent consistency models. */

import { anomalies, examples, type History, type ModelName } from '#/engine/checkers';
import { capitalize } from '#/engine/text';
import { createDraft } from '../editor/draft';
import type { EditorStore } from '../editor/editor-store';
import styles from './Examples.module.css';
import { MODEL_LABELS } from './model-labels';

const getModelName = (model: ModelName): string => MODEL_LABELS[model].name;

export interface ExamplesProps {
  editor: EditorStore;
  /** Called with the model whose explanation should be shown. */
  onShow: (model: ModelName) => void;
}

export function Examples({ editor, onShow }: ExamplesProps) {
  const show = (history: History, model: ModelName) => {
    editor.open(createDraft(history, 'register'));
    onShow(model);
  };
  return (
    <div className={styles.examples} data-part="examples">
      <ul
        className={styles.list}
        aria-label="For each two neighbours, one that is the weaker and not the stronger"
      >
        {examples.map(({ weaker, stronger, name, caption, history }) => (
          <li key={`${weaker} ${stronger}`}>
            <button type="button" className={styles.exampleButton} onClick={() => show(history, stronger)}>
              {capitalize(getModelName(weaker))}, not {getModelName(stronger)}
            </button>
            <p>
              <strong>{capitalize(name)}.</strong> {caption}
            </p>
          </li>
        ))}
      </ul>
      <h3>Or one that violates a single session guarantee</h3>
      <ul className={styles.list}>
        {anomalies.map(({ violatedModel, name, caption, history }) => (
          <li key={violatedModel}>
            <button
              type="button"
              className={styles.exampleButton}
              onClick={() => show(history, violatedModel)}
            >
              Not {getModelName(violatedModel)}
            </button>
            <p>
              <strong>{capitalize(name)}.</strong> {caption}
            </p>
          </li>
        ))}
      </ul>
    </div>
  );
}
