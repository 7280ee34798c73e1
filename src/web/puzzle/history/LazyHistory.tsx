import { clientLazy } from '#/web/ui/client-lazy';
import type { HistorySource } from './HistoryView';

const lazyHistoryView = clientLazy(async () => (await import('./HistoryView')).HistoryView);

/** @param className Must give it a size. */
export function LazyHistory({ source, className }: { source: HistorySource; className: string | undefined }) {
  const View = lazyHistoryView.useComponent();
  return (
    <div className={className} aria-busy={!View}>
      {View && <View source={source} />}
    </div>
  );
}
