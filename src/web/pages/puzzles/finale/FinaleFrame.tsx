import type { ReactNode } from 'react';
import { Link } from '#/web/router';
import { GameFrame } from '../GameFrame';
import { NextButton } from '../NextButton';
import { findChapterIndex, getChapterDestination } from '../puzzle-order';
import { StoryPanel, type StoryPanelProps } from '../StoryPanel';
import styles from './FinalePage.module.css';

interface Props extends Pick<StoryPanelProps, 'title' | 'stage' | 'headline' | 'controls' | 'tools'> {
  /** The level that this ending builds on. */
  levelId: string;
  text: ReactNode;
  /** Shows the button that leads on. */
  isDone: boolean;
}

/** The page around a chapter's ending. */
export function FinaleFrame({ levelId, text, isDone, controls, ...panel }: Props) {
  const chapterIndex = findChapterIndex(levelId);
  const next = getChapterDestination(chapterIndex + 1);
  return (
    <GameFrame chapterIndex={chapterIndex} links={<Link to={next.to}>Skip</Link>}>
      <StoryPanel
        {...panel}
        feedback={<p className={styles.text}>{text}</p>}
        controls={
          <>
            {controls}
            {isDone && <NextButton {...next} />}
          </>
        }
      />
    </GameFrame>
  );
}
