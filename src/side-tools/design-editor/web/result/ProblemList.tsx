/** The problems, worst first, and then those that the last edit has removed. */

import { Fragment } from 'react';
import type { Problem, Story } from '#/engine/designs/verdict/problems';
import { cx, PlayIcon } from '#/web/ui';
import type { VerdictChanges } from '../../model/compare-verdicts';
import { formatCauseLabel, listDetails } from '../../model/format-problem';
import { useEditor } from '../editor/editor-context';
import styles from './Result.module.css';

/** Plays a story, or with undefined goes back to the list. */
export type Watch = (story: Story | undefined) => void;

export function WatchButton({
  story,
  label = story.title,
  onWatch,
}: {
  story: Story;
  label?: string;
  onWatch: Watch;
}) {
  return (
    <button
      type="button"
      className={styles.action}
      aria-label={`Watch: ${label}`}
      onClick={() => onWatch(story)}
    >
      <PlayIcon size={10} />
      Watch
    </button>
  );
}

interface ProblemListProps {
  problems: readonly Problem[];
  changes: VerdictChanges | undefined;
  onWatch: Watch;
}

function ProblemRow({
  problem,
  changes,
  onWatch,
}: { problem: Problem } & Omit<ProblemListProps, 'problems'>) {
  const { edit } = useEditor();
  const { key, title, severity, prohibitions, items } = problem;
  const change = changes?.changed.get(key);
  const hasOtherCauses = problem.otherStories.length > 0;
  const watchButton = <WatchButton story={problem} onWatch={onWatch} />;
  const ignore = (name: string) =>
    edit((draft) => {
      const item = draft.items?.[name];
      if (item) item.ignored = true;
    });
  return (
    <li className={cx(styles.problem, styles[severity])} data-part="problem">
      <h3>
        {title} {severity === 'minor' && <span className={styles.tag}>Minor</span>}{' '}
        {change && <span className={styles.badge}>{change.label}</span>}
      </h3>
      {change?.detail && <p className={styles.change}>{change.detail}</p>}
      <dl>
        {listDetails(problem).map(([label, text]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>
              {text} {label === 'When' && hasOtherCauses && watchButton}
            </dd>
          </Fragment>
        ))}
        {problem.otherStories.map((story, index) => (
          <Fragment key={JSON.stringify(story.moves)}>
            <dt>{formatCauseLabel(index)}</dt>
            <dd>
              {story.reason}{' '}
              <WatchButton
                story={story}
                label={`${formatCauseLabel(index)}, ${story.title}`}
                onWatch={onWatch}
              />
            </dd>
          </Fragment>
        ))}
      </dl>
      <div className={styles.actions}>
        {!hasOtherCauses && watchButton}
        {prohibitions.length > 0 && (
          <button
            type="button"
            className={styles.action}
            onClick={() => edit((draft) => draft.promises.push(...prohibitions))}
          >
            Must not happen
          </button>
        )}
        {items.map((item) => (
          <button key={item} type="button" className={styles.action} onClick={() => ignore(item)}>
            {`Ignore ${item}`}
          </button>
        ))}
      </div>
    </li>
  );
}

export function ProblemList({ problems, changes, onWatch }: ProblemListProps) {
  return (
    <>
      <ol className={styles.problems}>
        {problems.map((problem) => (
          <ProblemRow key={problem.key} problem={problem} changes={changes} onWatch={onWatch} />
        ))}
      </ol>
      {changes?.removed.map(({ label, problem }) => (
        <p key={problem.key} className={styles.removed} data-part="removed">
          <strong className={cx(label === 'Cured' && styles.cured)}>{`${label}: `}</strong>
          {problem.title}
        </p>
      ))}
    </>
  );
}
