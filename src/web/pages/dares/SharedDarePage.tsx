/** The design in the address, from a brief or the editor. Without a design, the page lists the prepared dares. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { type ComponentProps, useEffect, useState } from 'react';
import { DARES_TITLE } from '#/course/dares/dare';
import { loadSharedDare } from '#/course/dares/dare-play';
import { decodeDesign } from '#/course/designs/design-link';
import { listIds } from '#/course/grading/successors';
import { MAX_MOVE_LENGTH } from '#/course/puzzles/play-limits';
import { DesignError } from '#/engine/designs/schema';
import { getDarePath, parseDareHash } from '#/web/cards/dare-link';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { GameFrame } from '#/web/pages/puzzles/GameFrame';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { getPuzzlePath } from '#/web/pages/puzzles/puzzle-order';
import { useHash } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Notice } from '#/web/ui';
import { DareList } from './DareList';
import { DesignDare } from './DesignDare';
import { SavedDare } from './SavedDare';

/** A dare, or why there is none. */
type OpenedLink = ComponentProps<typeof SavedDare> | ComponentProps<typeof DesignDare> | string;

const DAMAGED =
  'It is cut short or damaged, or has cards that this version doesn’t offer. Ask for the link again.';
const NOT_DOWNLOADED = 'Its cards couldn’t be downloaded. Check your connection, and reload the page.';

function openCards(cards: string, isOwn: boolean): OpenedLink {
  try {
    return { named: decodeDesign(cards), isOwn };
  } catch (error) {
    if (error instanceof DesignError) return error.message;
    throw error;
  }
}

async function openLink(hash: string): Promise<OpenedLink> {
  const { briefId, design, cards, isOwn } = parseDareHash(hash);
  if (cards !== null) return openCards(cards, isOwn);
  const listed = puzzles.find((puzzle) => listIds(puzzle).some((id) => id === briefId));
  if (!listed || design === null || design.length > MAX_MOVE_LENGTH) return DAMAGED;
  const brief = await loadPuzzle(listed).catch(() => undefined);
  if (!brief) return NOT_DOWNLOADED;
  const loaded = brief.module ? null : loadSharedDare(brief, design);
  if (!loaded) return DAMAGED;
  cacheLesson(listed.lesson);
  return {
    loaded,
    darePath: getDarePath(listed.id, design),
    next: { to: getPuzzlePath(listed), label: 'Build your own' },
  };
}

export function SharedDarePage() {
  const hash = useHash();
  const [settled, setSettled] = useState<{ hash: string; link: OpenedLink }>();
  useEffect(() => {
    if (hash) void openLink(hash).then((link) => hash === location.hash && setSettled({ hash, link }));
  }, [hash]);
  const link = settled?.hash === hash ? settled.link : undefined;
  if (typeof link === 'object' && 'named' in link) return <DesignDare key={hash} {...link} />;
  return (
    <GameFrame filter={{ kind: 'dare' }} links={null}>
      {typeof link === 'object' ? (
        <SavedDare {...link} />
      ) : (
        <>
          <PageHeader title={DARES_TITLE}>Would you approve it in a review?</PageHeader>
          {link && (
            <Notice tone="warning" live="polite" title="This link can’t be opened">
              {link}
            </Notice>
          )}
          {hash && !link ? <p>Loading the cards…</p> : <DareList />}
        </>
      )}
    </GameFrame>
  );
}
