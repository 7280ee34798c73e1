import type { ReactNode } from 'react';
import { Panel, type PanelProps } from '#/web/puzzle/frame/Panel';
import { Link } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { GameFrame } from '../GameFrame';
import { NextButton } from '../NextButton';
import { findChapterIndex, getChapterDestination } from '../puzzle-order';
import styles from './FinalePage.module.css';

interface Props extends Pick<PanelProps, 'title' | 'stage' | 'headline' | 'controls' | 'tools'> {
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
      <Panel
        {...panel}
        renderTitle={(title) => <PageTitle>{title}</PageTitle>}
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
