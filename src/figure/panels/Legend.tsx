/** The marks that a figure draws at the moment shown, each beside a few plain words. */

import { useEffect, useRef, useState } from 'react';
import { kindWords } from '../format/names';
import { entryOf, type Run, useRun } from '../run';
import { usePlaceAtLeisure } from '../use-at-leisure';
import styles from './Legend.module.css';
import { type DrawnMark, marksIn } from './marks';
import { sampleOf } from './sample';

function Sample({ mark }: { mark: DrawnMark }) {
  const box = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const sample = sampleOf(mark);
    if (sample) box.current?.replaceChildren(sample);
  }, [mark]);
  return <span ref={box} className={styles.sample} aria-hidden="true" />;
}

/** What the message of an entry is called. */
export function kindIn(run: Run, entry: number): string {
  const sent = entryOf(run.trace(), entry);
  return sent && 'kind' in sent ? kindWords(run.scenario, sent.kind) : 'message';
}

const wordsOf = (marks: readonly DrawnMark[]): string => marks.map(({ words }) => words).join();

export function Legend() {
  usePlaceAtLeisure();
  const run = useRun();
  const box = useRef<HTMLDivElement>(null);
  const [marks, setMarks] = useState<readonly DrawnMark[]>([]);
  // After each event, once the figure has drawn it.
  useEffect(() => {
    const figure = box.current?.closest('[data-part="figure"]');
    const now = figure ? marksIn(figure, (entry) => kindIn(run, entry)) : [];
    setMarks((before) => (wordsOf(before) === wordsOf(now) ? before : now));
  });
  return (
    <div ref={box} data-legend="">
      <p className={styles.title}>What the lines mean</p>
      <ul className={styles.marks}>
        {marks.map((mark) => (
          <li key={mark.words}>
            <Sample mark={mark} />
            {mark.words}
          </li>
        ))}
      </ul>
    </div>
  );
}
