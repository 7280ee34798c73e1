import { useEffect } from 'react';
import { NextButton } from '#/web/pages/puzzles/NextButton';
import { getScreenKey, getTourPath, saveWin } from './tour-progress';

interface ContinueProps {
  nextId: string;
  /** The id of a screen that is done once this button appears. */
  doneId?: string | undefined;
}

/** The large button, which a screen shows beside its conclusion. */
export function Continue({ nextId, doneId }: ContinueProps) {
  useEffect(() => {
    if (doneId) void saveWin(getScreenKey(doneId));
  }, [doneId]);
  return <NextButton to={getTourPath(nextId)} label="Continue" />;
}
