/** The opening of a lesson: a few words about what is in the figure, and two or three things to try in it. */

import { Children, isValidElement, type ReactNode, useEffect, useMemo, useState } from 'react';
import { useLesson } from '../page/LessonContext';
import { useStanding } from '../page/use-flow';
import { useTurn } from '../page/use-turn';
import { waitsFor } from '../page/waits';
import { keptRunOf } from '../players/kept-run';
import { learnersProgress } from '../progress/use-progress';
import { Prediction } from './Bet';
import styles from './Hook.module.css';
import { Try } from './Try';

export interface HookProps {
  /** The prediction stands here, before what there is to try, because the run of the figure would answer it. */
  asks?: boolean;
  /** What has just happened, and a numbered list of what to try. */
  children: ReactNode;
}

export function Hook({ asks = false, children }: HookProps) {
  const { main } = useLesson();
  const open = useStanding('bet') === 'open';
  const [skipped, skip] = useState(false);
  const [chosen, setChosen] = useState(false);
  const waits = asks && open && !skipped;
  const turn = useMemo(
    () => ({
      player: main,
      waits: waits ? waitsFor(chosen ? 'confidence' : 'answer', () => skip(true)) : undefined,
    }),
    [main, waits, chosen],
  );
  const { ref, show } = useTurn(turn, 'opening');
  useKept();
  const run = () => {
    show();
    main.play();
  };
  return (
    <div ref={ref} className={styles.hook} data-part="hook">
      {Children.map(children, (child) =>
        isValidElement<{ children: ReactNode }>(child) && child.type === 'ol' ? (
          <>
            {asks && <Prediction onChoose={() => setChosen(true)} onRun={run} />}
            <Try player={main}>{child.props.children}</Try>
          </>
        ) : (
          child
        ),
      )}
    </div>
  );
}

/** What is done in the opening figure is kept as it is made, and counts as having begun. */
function useKept(): void {
  const { main, did } = useLesson();
  useEffect(() => {
    let { index, run } = main.store.getState();
    let touched = false;
    let saved = '';
    return main.store.subscribe(({ index: at, run: now, mode }) => {
      if (at === index && now === run) return;
      [index, run] = [at, now];
      if (!touched) {
        touched = true;
        did({ type: 'TOUCH' }, (kept) => (kept.touched ? kept : { ...kept, touched: true }));
      }
      if (mode === 'playing' || mode === 'seeking') return;
      const kept = keptRunOf(main);
      const text = JSON.stringify(kept);
      if (text !== saved && kept.steps.length > 0) learnersProgress().saveRun(main.scenario.name, kept);
      saved = text;
    });
  }, [main, did]);
}
