/** A development-only page that shows figures, controls and question kinds in each of their states. */
import type { Catalogue } from '#/course/parse-catalogue';
import { Gallery as FigureGallery } from '#/labs';
import { type PreparedLesson, QuestionSamples } from '#/lesson';
import type { ProtocolModule } from '#/protocols';
import { PageTitle } from '../shell/PageTitle';
import styles from './LabPage.module.css';

export interface GalleryProps {
  catalogue: Catalogue;
  modules: Readonly<Record<string, ProtocolModule>>;
  /** Samples of the question kinds that few lessons use. */
  questions: readonly PreparedLesson[];
}

export function Gallery({ catalogue, modules, questions }: GalleryProps) {
  return (
    <div className={styles.page}>
      <PageTitle>Gallery</PageTitle>
      <p className="subtitle">
        The building blocks of figures. Each sample is paused at a moment that shows it.
      </p>
      <FigureGallery catalogue={catalogue} modules={modules} />
      <h2 id="questions">Questions</h2>
      {questions.map((lesson) => (
        <QuestionSamples key={lesson.data.scenario.name} lesson={lesson} />
      ))}
    </div>
  );
}
