import { lazy, Suspense, useSyncExternalStore } from 'react';
import { Panel } from '#/web/puzzle/Panel';
import type { BriefPanelProps } from '#/web/puzzle/puzzle-panel-props';
import { Rules } from '#/web/puzzle/Rules';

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
    <Panel
      title={props.loaded.puzzle.title}
      renderTitle={props.renderTitle}
      rules={
        <p data-part="rules">
          <Rules {...props.loaded} />
        </p>
      }
      stage={null}
      feedback="Loading the cards…"
      controls={null}
    />
  );
  return <Suspense fallback={placeholder}>{isHydrated ? <BriefPanel {...props} /> : placeholder}</Suspense>;
}
