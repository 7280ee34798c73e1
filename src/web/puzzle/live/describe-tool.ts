/** Says how to use a tool, and from when to when its fault will hold. */

import { formatAxisTime, getStartUs } from '#/course/puzzles/fault-spans';
import type { StageTool } from '#/web/stage/gestures/fault-editor';
import { createFaultTiming } from './create-fault-timing';
import type { LiveRun } from './use-live-run';

/** Formats the span of the next fault, with the times of the axis: "from the start", "from 1 s to 3 s". */
function formatNextSpan({ system, prepared, playback, playedTry }: LiveRun): string {
  const { faultDurationUs: durationUs } = system;
  // A time would be out of date with the next frame.
  if (playedTry.beginsNow && playback.state === 'playing')
    return durationUs ? `for the next ${formatAxisTime(durationUs)}` : 'from now on';
  const startUs = getStartUs(system.scenario);
  const format = (us: number) => formatAxisTime(us, prepared.player.endUs - startUs);
  const fromUs = createFaultTiming(playedTry).getFromUs() - startUs;
  if (fromUs <= 0) return durationUs ? `for the first ${format(durationUs)}` : 'from the start';
  return durationUs
    ? `from ${format(fromUs)} to ${format(fromUs + durationUs)}`
    : `from ${format(fromUs)} on`;
}

/** @param hasLanes Adds what the tool does on the timeline's lanes. */
export function describeTool(
  run: LiveRun,
  tool: StageTool,
  hasLanes: boolean,
): { readonly instruction: string; readonly detail: string } {
  const span = formatNextSpan(run);
  const onLanes = (text: string) => (hasLanes ? ` Or ${text} in the diagram.` : '');
  switch (tool) {
    case 'crash':
      return {
        instruction: 'Pick a node to crash.',
        detail: `The node will be down ${span}.${onLanes('pick a time on its line')}`,
      };
    case 'partition':
      return {
        instruction: 'Draw a line across links, or pick a node to cut off.',
        detail: `The links will be cut ${span}.`,
      };
    case 'delay':
      return {
        instruction: 'Pick a link to delay.',
        detail: `The link will be slow ${span}.${onLanes('drag an arrow’s head')}`,
      };
    case 'drop':
      // In heavy traffic, no single message can be picked.
      return run.prepared.player.scene.sampleEvery
        ? { instruction: 'Pick a link.', detail: `The link will lose half of its messages ${span}.` }
        : {
            instruction: 'Pick a message, or a line between two nodes.',
            detail: `A line lists its messages.${onLanes('pick an arrow')}`,
          };
    case 'menu':
      return {
        instruction: 'Pick a node, link or message to see all its faults.',
        detail: `A fault that lasts will hold ${span}.`,
      };
  }
}
