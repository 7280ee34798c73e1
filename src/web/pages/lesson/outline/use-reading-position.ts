/** Follows how far the reader has scrolled along a lesson's sections. */

import { useEffect, useState } from 'react';
import { QUIZ_ANCHOR } from '#/course/heading-id';

export interface ReadingPosition {
  /** The current section. */
  readonly index: number;
  /** The share of the main path, which ends with the quiz, that lies above the reader's eyes. From 0 to 1. */
  readonly pathShare: number;
  readonly isQuizInSight: boolean;
}

/** Where the reader's eyes are, as a share of the window. A short section is still current after a link to it. */
const READING_LINE = 0.3;
/** The share is rounded to this many parts, so that most scroll events render nothing. */
const RESOLUTION = 100;
const START: ReadingPosition = { index: 0, pathShare: 0, isQuizInSight: false };

/** The opening has no section around its frame, and begins with the page. */
const measureTop = (anchor: string): number =>
  document.getElementById(anchor)?.closest('section')?.getBoundingClientRect().top ?? -Infinity;

function measurePosition(anchors: readonly string[]): ReadingPosition {
  const quiz = document.getElementById(QUIZ_ANCHOR)?.getBoundingClientRect();
  if (!quiz?.height) return START;
  const line = Math.min(scrollY, READING_LINE * innerHeight);
  const share = Math.min(1, (scrollY + line) / (scrollY + quiz.bottom));
  return {
    index: anchors.findLastIndex((anchor) => measureTop(anchor) < line),
    pathShare: Math.floor(RESOLUTION * share) / RESOLUTION,
    isQuizInSight: quiz.top < innerHeight && quiz.bottom > 0,
  };
}

/**
 * Measures only when the page scrolls, so a playing puzzle costs it nothing.
 * @param anchors An HTML id in each section, in order. Must keep its identity between renders.
 */
export function useReadingPosition(anchors: readonly string[]): ReadingPosition {
  const [position, setPosition] = useState(START);
  useEffect(() => {
    let last = '';
    function update(): void {
      const next = measurePosition(anchors);
      if (JSON.stringify(next) !== last) setPosition(next);
      last = JSON.stringify(next);
    }
    update();
    addEventListener('scroll', update, { passive: true });
    return () => removeEventListener('scroll', update);
  }, [anchors]);
  return position;
}
