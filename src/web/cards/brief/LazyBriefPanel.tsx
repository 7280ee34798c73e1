import { lazy, Suspense, useSyncExternalStore } from 'react';
import { PuzzleBand } from '#/web/puzzle/frame/bands';
import { HelpButtons } from '#/web/puzzle/frame/HelpButtons';
import { PuzzleFrame } from '#/web/puzzle/frame/PuzzleFrame';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';

const BriefPanel = lazy(() => import('./BriefPanel'));
const subscribe = () => () => {};

/** Loads the cards, the interpreter and the drag library on demand. A prerendered page has only the rules. */
export function LazyBriefPanel(props: BriefPanelProps) {
  const isHydrated = useSyncExternalStore(
    subscribe,
    () => true,
    () => false,
  );
  const line = { text: 'Loading the cards…' };
  const placeholder = (
    <PuzzleFrame
      layout="brief"
      isInArticle={props.isInArticle}
      band={<PuzzleBand panel={props} result={line} />}
      result={line}
      help={<HelpButtons panel={props} title={props.loaded.puzzle.title} />}
    />
  );
  // A prerendered `Suspense` would hydrate after the page, when translated text is no longer restored for it.
  if (!isHydrated) return placeholder;
  return (
    <Suspense fallback={placeholder}>
      <BriefPanel {...props} />
    </Suspense>
  );
}
