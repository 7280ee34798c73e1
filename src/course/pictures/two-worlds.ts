/** The `two-worlds` kind: two runs that look the same to a node, with a curtain over what the node can't see. */

import type { Status } from '#/engine/results/result';
import type { Variant } from '#/engine/scenario/builders/authored';
import { findLocalDivergence, getObservations } from '../observations';
import { type Controls, control, type NoControls, type Values } from './controls';
import {
  type Computed,
  type Dynamic,
  definePicture,
  type PictureOptions,
  resolve,
  toVerdict,
  type Wording,
} from './definition';
import type { PictureRun } from './picture-run';
import type { LaneRun } from './timeline/drawing';
import { describeLanes, getLaneNode, type LaneOptions } from './timeline/lanes';
import { drawSmallTimelines, type SmallTimelineOptions } from './timeline/timeline';

const WORST_FIRST: readonly Status[] = ['violated', 'degraded', 'untested', 'ok'];

type Pair<T> = readonly [T, T];

interface TwoWorldsOptions<C extends Controls> extends PictureOptions<Values<C>>, SmallTimelineOptions<C> {
  /** At most one, such as the node's rule. The curtain is the other. */
  readonly controls?: C;
  /** Completes "What … sees": "the browser". */
  readonly viewer: string;
  /** The two runs, by what happens in them: "The request is lost". */
  readonly runs: Dynamic<Readonly<Record<string, Variant>>, [Values<C>]>;
  /** The lanes above the curtain. Up to `until`, each of these nodes must observe the same in both runs. */
  readonly visible: Dynamic<readonly LaneOptions[], [Values<C>]>;
  /** The lanes behind the curtain. Show how the runs differ with `bands`. A run has room for about five labels. */
  readonly hidden: Dynamic<readonly LaneOptions[], [Values<C>]>;
  /** One short line under each run, beside the mark of its status. */
  readonly outcome?: (run: PictureRun, values: Values<C>) => string;
  /** Gets the worse of the two statuses. */
  readonly verdict: (runs: Pair<PictureRun>, values: Values<C>) => Wording;
}

export function twoWorlds<C extends Controls = NoControls>(typedOptions: TwoWorldsOptions<C>) {
  const options = typedOptions as unknown as TwoWorldsOptions<Controls>;
  const { viewer } = options;
  const view = control.choice('Show', { all: 'What happened', own: `What ${viewer} sees` }, 'all');
  const checks = options.checks.map((check) => ({ ...check, at: { ...check.at, view: 'all' } }));
  return definePicture(
    { ...options, checks },
    {
      kind: 'two-worlds',
      controls: { ...options.controls, view },
      draw({ positions, simulate }) {
        const sources = positions.flatMap((values) => {
          const runs = Object.entries(resolve(options.runs, values));
          if (runs.length !== 2) throw new Error('`runs` takes exactly two runs.');
          const lanes = [...resolve(options.visible, values), ...resolve(options.hidden, values)];
          return runs.map(([label, variant]) => ({ run: simulate(variant, label), lanes, values }));
        });
        const timelines = drawSmallTimelines(options, sources, true);
        return {
          shared: { viewer },
          getFrame(values) {
            const pick = <T>(list: readonly T[]) =>
              list.filter((_, i) => sources[i]?.values === values) as unknown as Pair<T>;
            const [[first, second], drawn] = [pick(sources), pick(timelines)];
            const runs = [first.run, second.run] as const;
            const visible = resolve(options.visible, values).map(getLaneNode);
            for (const node of visible) assertSameObservations(runs, node, options.until);
            assertSameAnnotations(drawn, visible.length);
            const status = WORST_FIRST.find((worst) => runs.some((run) => run.status === worst)) ?? 'running';
            const isCovered = values.view === 'own';
            // A partition lies at the curtain's edge, where it would give the run away.
            const cover = (run: LaneRun): LaneRun => (isCovered ? { ...run, partitions: [] } : run);
            return {
              drawing: {
                lanes: describeLanes(first.lanes, first.run),
                visibleCount: visible.length,
                isCovered,
                runs: [
                  cover(alignLostMessages(drawn[0], drawn[1])),
                  cover(alignLostMessages(drawn[1], drawn[0])),
                ] as const,
                outcomes: runs.map((run) => options.outcome?.(run, values) ?? ''),
              },
              verdict: isCovered
                ? toVerdict('running', [
                    'Which world is which?',
                    `To ${viewer}, every event is the same in both.`,
                  ])
                : toVerdict(status, options.verdict(runs, values)),
              runs,
            };
          },
        };
      },
    },
  );
}

export type TwoWorldsPicture = Computed<typeof twoWorlds>;

function assertSameObservations(
  runs: Pair<PictureRun>,
  node: string,
  until: SmallTimelineOptions<Controls>['until'],
): void {
  const getTrace = (run: PictureRun) => {
    const endUs = typeof until === 'object' ? run.find(until)?.at : until;
    return run.finished.trace.filter(({ at }) => at <= (endUs ?? at));
  };
  const [left, right] = [getTrace(runs[0]), getTrace(runs[1])];
  const divergence = findLocalDivergence(left, right, node);
  if (divergence) {
    const [a, b] = [divergence.left, divergence.right].map((entry) =>
      entry ? `${entry.type} at ${entry.at / 1000} ms` : 'nothing more',
    );
    throw new Error(`${node} can tell the runs apart: ${a} in one, ${b} in the other.`);
  }
  if (getObservations(left, node).length === 0) throw new Error(`Nothing happens at ${node}.`);
}

/** A band or a mark can be anchored to a hidden event, or take its tone from the outcome. */
function assertSameAnnotations(runs: Pair<LaneRun>, visibleCount: number): void {
  const [a, b] = runs.map(({ bands, marks }) =>
    JSON.stringify([...bands, ...marks].filter(({ row }) => row < visibleCount)),
  );
  if (a !== b) throw new Error('The bands or marks above the curtain differ between the runs.');
}

/** Gives a lost message the slope that it has in the other run, so that both leave their sender alike. */
function alignLostMessages(run: LaneRun, other: LaneRun): LaneRun {
  const messages = run.messages.map((message) => {
    const { sender, receiver, from, fate, reach } = message;
    const twin = other.messages.find(
      (one) =>
        one.fate === 'delivered' && one.sender === sender && one.receiver === receiver && one.from === from,
    );
    return twin && fate === 'lost' ? { ...message, until: from + (twin.until - from) * reach } : message;
  });
  return { ...run, messages };
}
