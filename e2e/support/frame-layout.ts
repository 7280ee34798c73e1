// Checks that a frame fits the window, and that its controls stay where the learner has seen them.
import type { Locator } from '@playwright/test';

/** Its box is in CSS pixels, from the frame's top left corner. */
interface Control {
  /** Stays the same while its label changes, as that of Play or Wait does. */
  readonly key: string;
  readonly label: string;
  readonly box: readonly [left: number, top: number, right: number, bottom: number];
  /** The label of whatever would take a tap on it. */
  readonly cover: string | undefined;
  readonly isFollowUp: boolean;
}

const TOLERANCE_PX = 1.5;

/** Lists the rail's controls, the playhead, and a Break's buttons on its nodes. Runs in the page. */
function listControls(frame: Element): Control[] {
  const origin = frame.getBoundingClientRect();
  const getLabel = (element: Element) =>
    element.getAttribute('aria-label') ?? element.textContent?.slice(0, 40) ?? '';
  const selectors = {
    control: '[data-part=controls] :is(button, input)',
    tool: '[data-part=toolbar] button',
    'follow-up': '[data-part=follow-up] :is(button, a)',
    playhead: '[aria-label=Playhead]',
    node: '[data-part=stage] [data-move^="do "] > span',
  };
  return Object.entries(selectors).flatMap(([part, selector]) =>
    [...frame.querySelectorAll(selector)]
      .filter((element) => !element.closest('[popover]') && element.checkVisibility())
      .map((element, index): Control => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        // Its middle, and its upper and lower edge.
        const cover = [top + 2, (top + bottom) / 2, bottom - 2]
          .map((y) => document.elementFromPoint((left + right) / 2, y)?.closest('button, a, input'))
          .find((hit) => hit && frame.contains(hit) && !hit.contains(element));
        return {
          key: `${part} ${part === 'node' ? element.parentElement?.dataset.move : index}`,
          label: getLabel(element),
          box: [left - origin.left, top - origin.top, right - origin.left, bottom - origin.top],
          // The stage's and the timeline's own tests cover what may lie on these.
          cover: cover && part !== 'playhead' && part !== 'node' ? getLabel(cover) : undefined,
          isFollowUp: part === 'follow-up',
        };
      }),
  );
}

const overlaps = ({ box: a }: Control, { box: b }: Control) =>
  Math.min(a[2], b[2]) - Math.max(a[0], b[0]) > TOLERANCE_PX &&
  Math.min(a[3], b[3]) - Math.max(a[1], b[1]) > TOLERANCE_PX;

const describeCovers = (controls: readonly Control[]): string[] =>
  controls.flatMap(({ label, cover }) => (cover ? `“${cover}” covers “${label}”` : []));

export const findCoveredControls = async (frame: Locator): Promise<string[]> =>
  describeCovers(await frame.evaluate(listControls));

/** Returns a function that lists how the frame's controls have moved, vanished or been covered since this call. */
export async function watchControls(frame: Locator): Promise<() => Promise<string[]>> {
  const start = (await frame.evaluate(listControls)).filter(({ isFollowUp }) => !isFollowUp);
  return async () => {
    const controls = await frame.evaluate(listControls);
    return [
      ...describeCovers(controls),
      ...start.flatMap((before) => {
        const now = controls.find(({ key }) => key === before.key);
        const heir = controls.find((other) => other.isFollowUp && overlaps(other, before));
        if (heir) return `“${heir.label}” stands where “${before.label}” was`;
        // A move that is used up leaves the stage.
        if (!now) return before.key.startsWith('node') ? [] : `“${before.label}” is gone`;
        const shift = Math.max(...now.box.map((edge, i) => Math.abs(edge - (before.box[i] as number))));
        return shift > TOLERANCE_PX ? `“${before.label}” has moved by ${Math.round(shift)} px` : [];
      }),
    ];
  };
}

/** Lists the bars of faults that are cut off, or that only scrolling inside the timeline would show. */
export const listHiddenFaults = (frame: Locator): Promise<string[]> =>
  frame.locator('[data-part=fault-bar]').evaluateAll((bars) =>
    bars.flatMap((bar) => {
      const { top, bottom } = bar.getBoundingClientRect();
      for (
        let parent = bar.parentElement;
        parent?.closest('[data-part=timeline]');
        parent = parent.parentElement
      ) {
        const box = parent.getBoundingClientRect();
        if (top < box.top - 1 || bottom > box.bottom + 1) return bar.textContent;
      }
      return [];
    }),
  );

/** Returns by how many pixels the frame is higher than the window below the site's header. */
export const measureOverflow = (frame: Locator): Promise<number> =>
  frame.evaluate((element) => {
    const probe = element.appendChild(document.createElement('div'));
    Object.assign(probe.style, { position: 'absolute', height: 'var(--sticky-height, 0px)' });
    const barHeight = probe.offsetHeight;
    probe.remove();
    return Math.max(0, Math.round(element.getBoundingClientRect().height + barHeight - innerHeight));
  });
