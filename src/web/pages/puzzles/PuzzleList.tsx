/** All puzzles and dares, folded by topic. The address names the open topics, so Back returns to them. */

import { type Topic, topics } from '#/web/pages/course/course-outline';
import { MarkedLink } from '#/web/pages/dares/MarkedLink';
import { emptyProgress, getPuzzleMark, useAllProgress } from '#/web/progress';
import { replaceSearch, useSearch } from '#/web/router';
import { Disclosure } from '#/web/ui';
import styles from './PuzzleList.module.css';
import { DIFFICULTIES, getListAnchor, listEntries } from './puzzle-list';

function setTopicOpen({ id }: Topic, isOpen: boolean): void {
  const openIds = new URLSearchParams(location.search).getAll('topic');
  if (openIds.includes(id) === isOpen) return;
  const ids = isOpen ? [...openIds, id] : openIds.filter((other) => other !== id);
  replaceSearch(ids.length > 0 ? `?topic=${ids.join('&topic=')}` : '');
}

function TopicPuzzles({ topic }: { topic: Topic }) {
  const progress = useAllProgress() ?? emptyProgress;
  const isOpen = new URLSearchParams(useSearch()).getAll('topic').includes(topic.id);
  const entries = listEntries(topic).map((entry) => ({ ...entry, mark: getPuzzleMark(progress, entry) }));
  const solvedCount = entries.filter(({ mark }) => mark !== 'open').length;
  const summary = (
    <span id={getListAnchor(topic)} className={styles.topic}>
      {topic.title} <small>{`${solvedCount} of ${entries.length} solved`}</small>
    </span>
  );
  return (
    <Disclosure summary={summary} open={isOpen} onToggle={(open) => setTopicOpen(topic, open)}>
      <div className={styles.difficulties}>
        {DIFFICULTIES.map((difficulty) => {
          const rows = entries.filter((entry) => entry.difficulty === difficulty);
          return (
            rows.length > 0 && (
              <div key={difficulty}>
                <h3>{difficulty}</h3>
                <ul>
                  {rows.map(({ id, path, mark, title }) => (
                    <li key={id}>
                      <MarkedLink to={path} mark={mark}>
                        {title}
                      </MarkedLink>
                    </li>
                  ))}
                </ul>
              </div>
            )
          );
        })}
      </div>
      {entries.some(({ mark }) => mark === 'revisit') && (
        <p className={styles.note}>
          To earn the tick of a puzzle “to revisit”, solve it on another day without Show me.
        </p>
      )}
    </Disclosure>
  );
}

export function PuzzleList() {
  return (
    <div className={styles.list}>
      {topics.map((topic) => (
        <TopicPuzzles key={topic.id} topic={topic} />
      ))}
    </div>
  );
}
