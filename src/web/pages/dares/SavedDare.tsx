import { useMemo } from 'react';
import { getProgressId } from '#/course/dares/dare';
import { isDareSolved, isDareUnaided, type LoadedDare, replaySentAttack } from '#/course/dares/dare-play';
import { DarePanel } from '#/web/cards/DarePanel';
import { parseDareHash } from '#/web/cards/dare-link';
import { NextButton } from '#/web/pages/puzzles/NextButton';
import type { Destination } from '#/web/pages/puzzles/puzzle-order';
import type { PlayGrader } from '#/web/progress/puzzle-progress';
import { getProgressStore, usePuzzleProgress } from '#/web/progress/use-progress';
import { useHash } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice } from '#/web/ui';

interface Props {
  loaded: LoadedDare;
  darePath: string;
  next: Destination;
}

/** A dare whose play is kept in the learner's progress. If the address has an attack, it replays that instead. */
export function SavedDare({ loaded, darePath, next }: Props) {
  const id = getProgressId(loaded.dare);
  const saved = usePuzzleProgress(id);
  const hash = useHash();
  const sent = useMemo(() => {
    const { attack } = parseDareHash(hash);
    return attack && replaySentAttack(loaded.referee, attack);
  }, [loaded, hash]);
  const grader: PlayGrader = {
    isWin: (moves) => isDareSolved(loaded, moves),
    isUnaided: (play) => isDareUnaided(loaded.dare, play),
  };
  return (
    <>
      {sent === null && (
        <Notice tone="warning" live="polite">
          The attack in this link is cut short, damaged or out of date. You can still attack the design
          yourself.
        </Notice>
      )}
      <DarePanel
        key={`${id} ${hash}`}
        loaded={loaded}
        saved={saved}
        sent={sent ?? null}
        darePath={darePath}
        onChange={(play) => getProgressStore().savePlay(id, play, grader)}
        onRestart={() => getProgressStore().restartPuzzles([id])}
        next={<NextButton {...next} />}
        renderTitle={(title) => <PageTitle>{title}</PageTitle>}
      />
    </>
  );
}
