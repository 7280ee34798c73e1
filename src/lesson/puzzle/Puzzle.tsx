/**
 * The challenge of a lesson: make it happen. The runs decide, whichever figure they are made in; there is no button
 * that says "done".
 */

import { useEffect, useMemo, useState } from 'react';
import { Button, ButtonRow } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { ToFigure } from '../page/ToFigure';
import { useStanding } from '../page/use-flow';
import { useTurn } from '../page/use-turn';
import card from '../parts/Card.module.css';
import { HintButton, Hints } from '../parts/Hints';
import { replay } from '../players/kept-run';
import { usePlayer } from '../players/use-player';
import { useLessonProgress } from '../progress/use-progress';
import type { KeptRun } from '../questions/answer';
import { OutcomeTable } from './OutcomeTable';
import type { OutcomeTarget } from './outcome-table';
import { useChecks, useOutcomes } from './use-target';

export function Puzzle() {
  const { data, lab, slug, keep } = useLesson();
  const { challenge } = data;
  const { target } = challenge;
  const { hints } = useLessonProgress(slug).puzzle;
  const met = useStanding('puzzle') === 'met';
  const player = usePlayer({
    scenario: lab.scenario,
    module: lab.module,
    ...(challenge.start ? { variant: challenge.start } : {}),
    ...(challenge.opening ? { opening: challenge.opening } : {}),
  });
  const turn = useMemo(() => ({ player, label: challenge.title }), [player, challenge]);
  const { ref, show } = useTurn(turn);
  const [refused, setRefused] = useState<string | null>(null);

  useEffect(() => player.store.subscribe(() => setRefused(null)), [player]);

  function again(run: KeptRun): void {
    setRefused(replay(player, run));
    show();
    player.play();
  }

  return (
    <div ref={ref} data-part="puzzle">
      <ToFigure show={show} />
      <section className={card.card} aria-labelledby={`puzzle-${challenge.id}`}>
        <h3 id={`puzzle-${challenge.id}`} className={card.heading}>
          {challenge.title}
        </h3>
        <p>{challenge.goal}</p>
        {'outcomes' in target ? (
          <Outcomes player={player} target={target} onReplay={again} />
        ) : (
          <Checks player={player} />
        )}
        {refused && <p role="alert">{refused}</p>}
        <Hints rungs={challenge.hints} shown={hints} />
        <ButtonRow className={card.interactive}>
          <Button
            onClick={() => {
              player.restore();
              show();
            }}
          >
            New run
          </Button>
          <HintButton
            rungs={challenge.hints}
            shown={hints}
            onMore={() =>
              keep((lesson) => ({ ...lesson, puzzle: { ...lesson.puzzle, hints: Math.min(3, hints + 1) } }))
            }
          />
        </ButtonRow>
        <p role="status" className={card.notice}>
          {met && (hints > 0 ? 'Done, with hints: good practice.' : 'Done, without a hint.')}
        </p>
      </section>
    </div>
  );
}

interface Watched {
  player: ReturnType<typeof usePlayer>;
}

function Outcomes({
  player,
  target,
  onReplay,
}: Watched & { target: OutcomeTarget; onReplay: (run: KeptRun) => void }) {
  const { words, claim } = useOutcomes(player, target);
  const { slug } = useLesson();
  const kept = useLessonProgress(slug).puzzle;
  return (
    <>
      <OutcomeTable target={target} kept={kept} onReplay={onReplay} onClaim={claim} />
      <p role="status" className={card.notice}>
        {words}
      </p>
    </>
  );
}

function Checks({ player }: Watched) {
  const words = useChecks(player);
  return (
    <p role="status" className={card.notice}>
      {words}
    </p>
  );
}
