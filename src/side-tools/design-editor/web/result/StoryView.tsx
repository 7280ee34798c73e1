import { useEffect, useRef } from 'react';
import type { RunDescription } from '#/engine/designs/describe-run';
import type { Program } from '#/engine/designs/program';
import type { Story } from '#/engine/designs/verdict/problems';
import { DesignStage, ReplayControls } from '#/web/cards/DesignStage';
import type { Replay } from '#/web/cards/use-replay';
import { Button, ChevronLeftIcon } from '#/web/ui';
import { formatEnding } from '../../model/format-problem';
import type { Watch } from './ProblemList';
import styles from './Result.module.css';

interface StoryViewProps {
  program: Program;
  story: Story;
  run: RunDescription;
  replay: Replay;
  onWatch: Watch;
}

/** One run on the stage, and as a list for those who would rather read it. */
export function StoryView({ program, story, run, replay, onWatch }: StoryViewProps) {
  const header = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each story starts at its title.
  useEffect(() => {
    header.current?.focus({ preventScroll: true });
    header.current?.scrollIntoView({ block: 'nearest' });
  }, [story]);
  return (
    <div className={styles.pane} data-part="story">
      <div ref={header} tabIndex={-1} className={styles.storyHeader}>
        <Button icon={<ChevronLeftIcon size={16} />} onClick={() => onWatch(undefined)}>
          Back
        </Button>
        <h2>{story.title}</h2>
      </div>
      <div className={styles.stage}>
        <DesignStage program={program} run={run} replay={replay} broken={story.property} />
        <ReplayControls run={run} replay={replay} />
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
