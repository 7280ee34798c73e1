import { useEffect, useMemo, useRef } from 'react';
import { describeRun } from '#/engine/designs/describe-run';
import type { Program } from '#/engine/designs/program';
import { createValueFormat } from '#/engine/designs/verdict/explainer';
import type { Story } from '#/engine/designs/verdict/problems';
import { listDesignRows } from '#/web/cards/card-rows';
import { DesignStage } from '#/web/cards/DesignStage';
import { ReplayControls } from '#/web/cards/ReplayControls';
import { useReplay } from '#/web/cards/use-replay';
import { Button, ChevronLeftIcon, cx } from '#/web/ui';
import { formatEnding } from '../../model/format-problem';
import type { Watch } from './ProblemList';
import styles from './Result.module.css';

interface StoryViewProps {
  program: Program;
  story: Story;
  onWatch: Watch;
}

/** One run on the stage, and as a list for those who would rather read it. */
export function StoryView({ program, story, onWatch }: StoryViewProps) {
  const source = useMemo(
    () => ({
      program,
      run: describeRun(program, story.moves, createValueFormat(program)),
      broken: story.property,
    }),
    [program, story],
  );
  const { run } = source;
  const replay = useReplay(source, false);
  const header = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each story starts at its title.
  useEffect(() => {
    header.current?.focus({ preventScroll: true });
    header.current?.scrollIntoView();
  }, [story]);
  return (
    <div className={styles.pane} data-part="story">
      <div className={styles.stage}>
        <div ref={header} tabIndex={-1} className={cx(styles.storyHeader, story.property && styles.harmful)}>
          <Button icon={<ChevronLeftIcon size={16} />} onClick={() => onWatch(undefined)}>
            Back
          </Button>
          <h2>{story.title}</h2>
        </div>
        <DesignStage source={source} replay={replay} flows={listDesignRows(program)}>
          <ReplayControls run={run} replay={replay} />
        </DesignStage>
      </div>
      <ol className={styles.events}>
        {[...run.events.entries()].map(([index, { text, failure }]) => (
          <li key={index} aria-current={index + 1 === replay.position && 'step'}>
            {failure ? <strong>{text}</strong> : text}
          </li>
        ))}
      </ol>
      <p>{formatEnding(story)}</p>
    </div>
  );
}
