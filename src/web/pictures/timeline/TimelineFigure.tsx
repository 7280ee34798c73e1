/** One run or two, as lanes or charts. A single run has a wide and a narrow form, of which CSS shows one. */

import type { LaneRun, TimelineLayout } from '#/course/pictures/timeline/drawing';
import type { TimelinePicture } from '#/course/pictures/timeline/timeline';
import { PictureFrame } from '../PictureFrame';
import { NoteList } from '../primitives/Note';
import { Reserve } from '../primitives/Reserve';
import { StatusMark } from '../primitives/StatusMark';
import { usePicture } from '../use-picture';
import { Charts } from './Charts';
import { Lanes } from './Lanes';
import styles from './TimelineFigure.module.css';

export function TimelineFigure({ picture }: { readonly picture: TimelinePicture }) {
  const state = usePicture(picture);
  const runs = state.frame.drawing;
  const layout: TimelineLayout = picture.shared;
  const View = layout.charts.length > 0 ? Charts : Lanes;
  const isPair = runs.length > 1;
  const getLongestNotes = (index: number) =>
    picture.frames
      .map(({ drawing }) => drawing[index]?.notes ?? [])
      .reduce((a, b) => (measure(b) > measure(a) ? b : a));
  return (
    <PictureFrame state={state}>
      {!isPair && runs[0] && (
        <div className={styles.wide}>
          <View layout={layout} run={runs[0]} isNarrow={false} />
        </div>
      )}
      <div className={isPair ? styles.pair : styles.narrow}>
        {runs.map((run, i) => (
          <div key={run.label}>
            {isPair && (
              <p className={styles.heading}>
                <StatusMark status={run.status} />
                {run.label}
              </p>
            )}
            <View layout={layout} run={run} isNarrow />
            <Reserve alternatives={[<NoteList key="longest" notes={getLongestNotes(i)} />]}>
              <NoteList notes={run.notes.filter(({ isFuture }) => !isFuture)} />
            </Reserve>
          </div>
        ))}
      </div>
    </PictureFrame>
  );
}

/** Estimates the lines that the notes take in a list. */
const measure = (notes: LaneRun['notes']): number =>
  notes.reduce((sum, { title, text }) => sum + 1 + (title.length + text.length) / 40, 0);
