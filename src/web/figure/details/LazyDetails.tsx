import { clientLazy } from '../client-lazy';
import type { DetailsProps } from './Details';

const lazyDetails = clientLazy<DetailsProps>(() => import('./Details').then((m) => m.Details));
export const preloadDetails = lazyDetails.preload;

export function LazyDetails(props: DetailsProps) {
  const Details = lazyDetails.useComponent();
  return Details && <Details {...props} />;
}
