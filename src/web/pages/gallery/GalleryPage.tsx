/** A development-only page that shows figures, controls and question kinds in each of their states. */
import type { Content } from '#/course/parse-content';
import type { ProtocolModule } from '#/engine/contracts';
import type { PreparedLesson } from '#/web/pages/lesson/LessonContext';
import { QuestionSamples } from '#/web/pages/lesson/questions/QuestionSamples';
import { PageTitle } from '#/web/router/PageTitle';
import { Gallery as FigureGallery } from './Gallery';
import styles from './Gallery.module.css';

export interface GalleryProps {
  content: Content;
  modules: Readonly<Record<string, ProtocolModule>>;
  /** Samples of the question kinds that few lessons use. */
  questions: PreparedLesson;
}

export function GalleryPage({ content, modules, questions }: GalleryProps) {
  return (
    <div className={styles.page}>
      <PageTitle>Gallery</PageTitle>
      <p className="subtitle">
        The building blocks of figures. Each sample is paused at a moment that shows it.
      </p>
      <FigureGallery content={content} modules={modules} />
      <h2 id="questions">Questions</h2>
      <QuestionSamples lesson={questions} />
    </div>
  );
}
