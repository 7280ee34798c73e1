/**
 * The figure, in one order on every screen: the network, which is what is; what makes it fail; what it has come to, in a
 * sentence; the lanes, which are why; and the row that plays it. All else stands behind one row of names. It is never
 * taller than the window and never scrolls inside.
 */

import { type KeyboardEvent, type ReactNode, type RefObject, useId, useRef, useState } from 'react';
import { cx, ErrorBoundary } from '#/ui';
import { Front } from './controls/Front';
import { PlayRow, type Waits } from './controls/PlayRow';
import { clicked, shortcut } from './controls/shortcuts';
import { drawerParts, type FigurePart } from './drawer-parts';
import styles from './Figure.module.css';
import { FigureFailure } from './FigureFailure';
import { useOnScreen } from './network/use-on-screen';
import { Pictures } from './Pictures';
import type { StripNews } from './panels/consistency/LaterVerdicts';
import { Drawer, type DrawerPart } from './panels/Drawer';
import { Narration } from './panels/Narration';
import { Says } from './panels/Says';
import { PresentButton, PresentHead, usePresenting } from './present';
import { type Run, RunProvider, useRun, useRunState } from './run';
import { type Share, ShareMenu } from './ShareMenu';
import type { StampChoice } from './timeline/stamps/StampControl';
import { type ShownStamps, StampsProvider } from './timeline/stamps/stamping';

export interface FigureProps {
  run: Run;
  /** `lab`: with all that the lab has besides. `small`: the pictures and what they came to, such as on the home page. */
  size?: 'lesson' | 'lab' | 'small' | undefined;
  /** Ids of the knobs in front, where they are others than the scenario's. */
  front?: readonly string[] | undefined;
  /** A few words beside "Make it fail". */
  hint?: ReactNode;
  /** Stands in the place of the knobs, such as a choice between two runs. */
  instead?: ReactNode;
  /** What it does without. */
  hide?: readonly FigurePart[] | undefined;
  /** Faults, knobs and hands off: the run can be watched and scrubbed. */
  locked?: boolean | undefined;
  /** The text beside it tells the run in steps. */
  told?: boolean | undefined;
  /** An answer that Play would give away. */
  waits?: Waits | undefined;
  /** Something else on the screen is the one thing to press. */
  aside?: boolean | undefined;
  /** The clock whose stamps it shows first; else what the scenario says. */
  stamps?: StampChoice | undefined;
  /** The virtual time at which a promise is broken. */
  breaksAt?: number | undefined;
  /** Virtual times to be marked on the axis, besides the story's. */
  marks?: readonly number[] | undefined;
  share?: Share | undefined;
  /** Further parts of the drawer. */
  more?: readonly DrawerPart[] | undefined;
  /** Names the figure for those who cannot see it; the scenario's title where absent. */
  label?: string | undefined;
  caption?: ReactNode;
  className?: string | undefined;
}

export function Figure({ run, label, caption, className, ...rest }: FigureProps) {
  const box = useRef<HTMLElement>(null);
  const id = useId();
  useOnScreen(box, run);
  const presenting = usePresenting(box);
  const onKeyDown = (event: KeyboardEvent) => {
    if (box.current?.contains(event.target as Node)) shortcut(event, run);
  };
  return (
    <RunProvider value={run}>
      <figure
        ref={box}
        // The figure itself takes the keys of a clicker while it fills the screen.
        tabIndex={presenting ? -1 : undefined}
        className={cx(
          styles.figure,
          styles[rest.size ?? 'lesson'],
          presenting && styles.presenting,
          className,
        )}
        aria-label={label ?? run.scenario.title}
        aria-describedby={`${id}about`}
        data-part="figure"
        onKeyDownCapture={presenting ? (event) => clicked(event, run) : undefined}
        onKeyDown={onKeyDown}
      >
        <p id={`${id}about`} className="visually-hidden">
          {run.scenario.summary}
        </p>
        <ErrorBoundary fallback={(failure) => <FigureFailure run={run} {...failure} />}>
          <Inside {...rest} box={box} presenting={presenting} />
        </ErrorBoundary>
        {caption && <figcaption className={styles.caption}>{caption}</figcaption>}
      </figure>
    </RunProvider>
  );
}

interface InsideProps extends Omit<FigureProps, 'run' | 'label' | 'caption' | 'className'> {
  box: RefObject<HTMLElement | null>;
  presenting: boolean;
}

function Inside({
  box,
  presenting,
  size = 'lesson',
  front,
  hint,
  instead,
  hide = [],
  locked = false,
  told = false,
  waits,
  aside = false,
  stamps,
  breaksAt,
  marks,
  share,
  more = [],
}: InsideProps) {
  const run = useRun();
  const fault = useRunState((s) => s.fault ?? null);
  if (fault !== null) throw fault;
  const [opened, setOpen] = useState<string | null>(null);
  const open = presenting ? null : opened;
  const [news, setNews] = useState<StripNews>();
  const [shown, setShown] = useState<ShownStamps | null>(null);
  const [clock, setClock] = useState<StampChoice>(stamps ?? run.scenario.stamps ?? 'none');
  const shows = (part: FigurePart) => !hide.includes(part);
  const small = size === 'small';
  const parts = small
    ? []
    : [
        ...drawerParts({
          run,
          shows,
          locked,
          front,
          lab: size === 'lab',
          clock,
          setClock,
          setShown,
          setNews,
        }),
        ...more,
      ];
  return (
    <StampsProvider value={shown}>
      {presenting && <PresentHead />}
      <Pictures
        {...{ shows, locked, breaksAt, marks, small }}
        lab={size === 'lab'}
        opened={open !== null}
        overlay={news?.overlay}
        stamped={clock !== 'none' && !small}
      >
        {instead ?? (!locked && shows('front') && <Front knobs={front} hint={hint} lab={size === 'lab'} />)}
        <Says />
      </Pictures>
      {shows('timebar') && <PlayRow primary={!aside} told={told} waits={waits} lab={size === 'lab'} />}
      {parts.length > 0 && (
        <Drawer parts={parts} open={open} onOpen={setOpen}>
          {share && <ShareMenu share={share} />}
          <PresentButton box={box} />
        </Drawer>
      )}
      <Narration standing={news?.standing} />
    </StampsProvider>
  );
}
