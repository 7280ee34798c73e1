/** What stands behind the row of names under a figure. Each is drawn only while it is open, most are fetched then. */

import { LaterCharts } from './charts/LaterCharts';
import { frontKnobs } from './controls/Front';
import { LaterPanel } from './LaterPanel';
import { LaterVerdicts, type StripNews } from './panels/consistency/LaterVerdicts';
import type { DrawerPart } from './panels/Drawer';
import { LaterTrust } from './panels/fuzz-report/LaterTrust';
import type { Run } from './run';
import { LaterStamps } from './timeline/stamps/LaterStamps';
import type { StampChoice } from './timeline/stamps/StampControl';
import type { ShownStamps } from './timeline/stamps/stamping';
import { TimeFrame } from './timeline/tape/TimeFrame';

/** What an embedding or a lesson may leave out. */
export const figureParts = [
  'network',
  'statechart',
  'logs',
  'front',
  'tape',
  'truth',
  'charts',
  'timebar',
  'log',
  'faults',
  'knobs',
  'inspector',
  'branches',
  'events',
  'verdicts',
  'stamps',
  'trust',
] as const;
export type FigurePart = (typeof figureParts)[number];

interface Wanted {
  readonly run: Run;
  readonly shows: (part: FigurePart) => boolean;
  readonly locked: boolean;
  /** Ids of the knobs that are in front. */
  readonly front: readonly string[] | undefined;
  readonly lab: boolean;
  readonly clock: StampChoice;
  readonly setClock: (clock: StampChoice) => void;
  readonly setShown: (shown: ShownStamps | null) => void;
  readonly setNews: (news: StripNews) => void;
}

export function drawerParts({ run, shows, locked, front, lab, ...set }: Wanted): readonly DrawerPart[] {
  const { scenario } = run;
  const inFront = new Set(frontKnobs(scenario, front).map(({ id }) => id));
  const others = scenario.knobs.filter(({ id }) => !inFront.has(id));
  const parts: (DrawerPart | false)[] = [
    shows('log') && { id: 'log', label: 'Log', panel: <LaterPanel what="log" /> },
    shows('faults') &&
      !locked && { id: 'messages', label: 'Messages', panel: <LaterPanel what="messages" /> },
    shows('faults') && !locked && { id: 'links', label: 'Links', panel: <LaterPanel what="links" /> },
    shows('inspector') && { id: 'inspector', label: 'Inspector', panel: <LaterPanel what="inspector" /> },
    shows('branches') && { id: 'branches', label: 'Branches', panel: <LaterPanel what="branches" /> },
    shows('events') && { id: 'events', label: 'Table', panel: <LaterPanel what="events" /> },
    Boolean(run.metered) &&
      shows('charts') && {
        id: 'charts',
        label: 'Charts',
        panel: (
          <TimeFrame>
            <LaterCharts />
          </TimeFrame>
        ),
      },
    Boolean(run.judges) &&
      shows('verdicts') && {
        id: 'verdicts',
        label: 'Consistency',
        panel: <LaterVerdicts onNews={set.setNews} />,
      },
    shows('stamps') &&
      (lab || scenario.stamps !== undefined) && {
        id: 'stamps',
        label: 'Clocks',
        panel: <LaterStamps kind={set.clock} onKind={set.setClock} onStamps={set.setShown} />,
      },
    lab && shows('trust') && { id: 'trust', label: 'Limits of this model', panel: <LaterTrust /> },
    others.length > 0 &&
      shows('knobs') &&
      !locked && { id: 'knobs', label: 'More settings', panel: <LaterPanel what="knobs" knobs={others} /> },
  ];
  return parts.filter((part) => part !== false);
}
