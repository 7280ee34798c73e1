import { useMemo, useState } from 'react';
import { DARES_TITLE } from '#/course/dares/dare';
import { loadDesignDare } from '#/course/dares/design-dare';
import { encodeDesign, type NamedDesign } from '#/course/designs/design-link';
import type { SavedPlay } from '#/course/puzzles/solution';
import { findSideTool } from '#/course/side-tools';
import { DesignError } from '#/engine/designs/schema';
import { getDesignDarePath } from '#/web/cards/design-dare-link';
import { GameFrame } from '#/web/pages/puzzles/GameFrame';
import { NextButton } from '#/web/pages/puzzles/NextButton';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Notice } from '#/web/ui';
import { LinkedDare } from './LinkedDare';

const NEW_PLAY: SavedPlay = { moves: [], hints: 0, best: null };

function open(named: NamedDesign) {
  try {
    return { loaded: loadDesignDare(named), darePath: getDesignDarePath(named, false) };
  } catch (error) {
    if (error instanceof DesignError) return error.message;
    throw error;
  }
}

function getExit(named: NamedDesign, isOwn: boolean) {
  const editor = findSideTool('design-editor');
  if (!editor) return { to: '/puzzles/', label: 'More puzzles' };
  return isOwn
    ? { to: editor.address, label: 'Back to your design' }
    : { to: `${editor.address}#cards=${encodeDesign(named)}`, label: 'Open in the editor' };
}

/** A design from the editor, for its author or a colleague. It earns no mark, so its play isn't saved. */
export function DesignDare({ named, isOwn }: { named: NamedDesign; isOwn: boolean }) {
  const opened = useMemo(() => open(named), [named]);
  const exit = useMemo(() => getExit(named, isOwn), [named, isOwn]);
  const [play, setPlay] = useState(NEW_PLAY);
  return (
    <GameFrame filter={{ kind: 'dare' }} links={<Link to={exit.to}>{exit.label}</Link>}>
      {typeof opened === 'string' ? (
        <>
          <PageHeader title={DARES_TITLE}>{named.name}</PageHeader>
          <Notice tone="warning" isAnnounced title="This design can’t be attacked">
            {opened}
          </Notice>
        </>
      ) : (
        <LinkedDare
          {...opened}
          isOwn={isOwn}
          saved={play}
          onChange={setPlay}
          onRestart={() => setPlay(NEW_PLAY)}
          next={<NextButton {...exit} />}
        />
      )}
    </GameFrame>
  );
}
