import { lazy, Suspense, useSyncExternalStore } from 'react';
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
  const placeholder = (
    <PuzzleFrame
      panel={props}
      stage={null}
      result={{ text: 'Loading the cards…' }}
      controls={null}
      tools={null}
      onHint={undefined}
      onShowSolution={undefined}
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
