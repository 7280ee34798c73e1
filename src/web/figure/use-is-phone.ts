import { useMediaQuery } from '#/web/ui';

/** Must match the figure's style sheets. */
export const useIsPhone = (): boolean =>
  useMediaQuery('screen and (max-width: 699px), screen and (max-height: 479px)');
