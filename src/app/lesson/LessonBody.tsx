/**
 * The author's page, drawn with the vocabulary. This is the one seam between the shell and `#/teach`:
 * what a lesson may say is decided there, what surrounds it here.
 */

import { LessonProvider, LessonText, type PreparedLesson, vocabulary } from '#/lesson';
import type { ListedLesson } from '#/tooling/vite/front-matter';
import type { LessonModule } from '../lesson-module';
import { Ending } from './Ending';
import { LiveProofs } from './LiveProofs';
import { ProseLink } from './ProseLink';

interface Props extends Pick<LessonModule, 'Body' | 'proofs' | 'say' | 'asks'> {
  front: ListedLesson;
  /** The lesson's data with its protocol, loaded, so that the first render has its figures. */
  prepared: PreparedLesson;
}

const components = { ...vocabulary, a: ProseLink };

export function LessonBody({ front, Body, proofs, say, asks, prepared }: Props) {
  const text = (proved: Props['proofs']) => (
    <LessonProvider lesson={prepared} slug={front.slug} proofs={proved} asks={asks}>
      <LessonText Body={Body} components={components} />
    </LessonProvider>
  );
  return (
    <>
      {import.meta.hot ? (
        <LiveProofs key={front.slug} slug={front.slug}>
          {text}
        </LiveProofs>
      ) : (
        text(proofs)
      )}
      <Ending front={front} say={say} />
    </>
  );
}
