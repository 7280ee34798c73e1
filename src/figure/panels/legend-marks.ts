/**
 * Finds the marks (arrows, bars and icons) to explain in the legend. It queries the rendered figure, so the
 * legend lists only what is visible and doesn't reveal later events.
 */

import chartStyles from '../charts/Chart.module.css';
import { capitalize, formatList } from '../format/names';
import linkStyles from '../network/Links.module.css';
import labelStyles from '../network/NetworkLabels.module.css';
import nodeStyles from '../network/NodeMark.module.css';
import timelineStyles from '../timeline/events/EventTimeline.module.css';
import trafficStyles from '../timeline/events/TrafficHistograms.module.css';
import axisStyles from '../timeline/lanes/TimeAxis.module.css';
import truthStyles from '../timeline/lanes/Truth.module.css';
import mergedLogStyles from './MergedLogTable.module.css';

interface MarkDefinition {
  readonly selector: string;
  /** Selects the ancestor to copy into the sample. Defaults to the element itself. */
  readonly groupSelector?: string;
  readonly description: string;
}

export interface LegendMark extends MarkDefinition {
  readonly element: Element;
}

const CUT_DESCRIPTION = 'The network is cut here. Messages can’t cross.';
const CRASH_DESCRIPTION = 'This node has crashed.';
const ARROW_SELECTOR = `.${timelineStyles.arrow}`;

const MARKS: readonly MarkDefinition[] = [
  { selector: '[data-fold]', description: 'Nothing happens here, so the figure skips this time.' },
  {
    selector: `${ARROW_SELECTOR} .${timelineStyles.cross}`,
    groupSelector: ARROW_SELECTOR,
    description: 'A lost message. It never arrived.',
  },
  {
    selector: `.${timelineStyles.heldSpan}`,
    description: 'A message that is held back, or waits for a paused node.',
  },
  { selector: `.${timelineStyles.duplicateLine}`, description: 'A second copy of the same message.' },
  {
    selector: '[data-message-bundle] path',
    groupSelector: '[data-message-bundle]',
    description: 'Messages, too many to draw each of them.',
  },
  {
    selector: `[data-histogram] path:not(.${trafficStyles.lost})`,
    groupSelector: '[data-traffic]',
    description: 'How many messages arrived. Higher means more.',
  },
  {
    selector: `[data-histogram] .${trafficStyles.lost}`,
    groupSelector: '[data-traffic]',
    description: 'How many messages were lost.',
  },
  { selector: '[data-cut], [data-cut-span]', description: CUT_DESCRIPTION },
  { selector: '[data-link-fault="lossy"]', description: 'This link loses some messages.' },
  { selector: '[data-link-fault="delayed"]', description: 'This link delays every message.' },
  { selector: '[data-lane="crashed"]', description: CRASH_DESCRIPTION },
  {
    selector: '[data-lane="paused"]',
    description: 'This node is paused. It answers nobody until it goes on.',
  },
  { selector: '[data-call="open"]', description: 'A call that has no answer yet.' },
  { selector: '[data-call="ok"]', description: 'A call, from the request to its answer.' },
  { selector: '[data-call="failed"]', description: 'A call that failed.' },
  {
    selector: '[data-call="unknown"]',
    description: 'A call without an answer. The caller doesn’t know if it worked.',
  },
  { selector: '[data-leadership]', description: 'This server is the leader.' },
  { selector: `.${truthStyles.waiting}`, description: 'The client waits for an answer.' },
  { selector: `.${truthStyles.due}`, description: 'How long the client will wait at most.' },
  {
    selector: `.${truthStyles.answer}`,
    groupSelector: 'g',
    description: 'From here on, the client has its answer.',
  },
  {
    selector: `.${truthStyles.unknown}`,
    description: 'The client gave up. It doesn’t know what the server did.',
  },
  { selector: `.${truthStyles.done}`, description: 'What the server has done so far.' },
  { selector: '[data-knowledge-gap]', description: 'The server did something that the client doesn’t know.' },
  { selector: '[data-violation]', description: 'Here the system breaks its promise.' },
  {
    selector: '[data-fault-interval]',
    description: 'Something is wrong for as long as the shaded time lasts.',
  },
  {
    selector: `[data-chart] .${chartStyles.secondary}`,
    description: 'The result before you changed a setting.',
  },
  { selector: `.${timelineStyles.timer}`, description: 'A timer, from its start to its end.' },
  { selector: `.${axisStyles.events}`, description: 'Something happened at each of these moments.' },
  { selector: '[data-mark]', description: 'A step of the story in the text.' },
  { selector: `.${nodeStyles.timer}`, description: 'A timer. When the arc is gone, the time is up.' },
  {
    selector: `.${nodeStyles.vote}`,
    groupSelector: 'g',
    description: 'An election. Each full part of the ring is a vote.',
  },
  { selector: `.${nodeStyles.cross}`, description: CRASH_DESCRIPTION },
  { selector: `.${linkStyles.cut}`, description: CUT_DESCRIPTION },
  { selector: `.${linkStyles.tray}`, description: 'Messages that are held back stand in this tray.' },
  {
    selector: `.${labelStyles.dial}`,
    groupSelector: 'g',
    description: 'A node’s clock. The hand points right if it is fast, left if it is slow.',
  },
  { selector: '[data-fill]', description: 'Requests that wait in the queue of this node.' },
  { selector: '[data-worker="working"]', description: 'A worker that is busy with a request.' },
  { selector: '[data-worker="blocked"]', description: 'A worker that waits for another service.' },
  {
    selector: `.${mergedLogStyles.beforeCause}`,
    description: 'This line stands above the line that caused it.',
  },
  { selector: `.${mergedLogStyles.cut}`, description: 'The backup has the lines above, and none below.' },
];

/** Returns the display name of the message kind of a trace entry. */
type GetKindLabel = (entry: number) => string;

const MAX_LISTED_KINDS = 3;

/** Returns one mark for requests and one for other messages, since they have different colours. */
function getMessageMarks(allArrows: readonly Element[], getKindLabel: GetKindLabel): readonly LegendMark[] {
  const notLost = allArrows.filter(
    (candidate) => !candidate.classList.contains(timelineStyles.dropped ?? ''),
  );
  const isRequest = (candidate: Element) => candidate.classList.contains(timelineStyles.square ?? '');
  const groups = [notLost.filter(isRequest), notLost.filter((candidate) => !isRequest(candidate))];
  return groups.flatMap((arrows): LegendMark[] => {
    const tip = arrows
      .map((candidate) => candidate.querySelector(`.${timelineStyles.head}`))
      .find((head) => head !== null);
    const element = tip ?? arrows[0]?.querySelector(`.${timelineStyles.line}`);
    if (!element) return [];
    const kinds = [
      ...new Set(arrows.map((candidate) => getKindLabel(Number(candidate.getAttribute('data-entry'))))),
    ];
    const listedKinds =
      kinds.length > MAX_LISTED_KINDS ? [...kinds.slice(0, MAX_LISTED_KINDS - 1), 'others'] : kinds;
    const description = `${capitalize(formatList(listedKinds))}.${tip ? ' The tip is where and when it arrived.' : ''}`;
    return [{ selector: ARROW_SELECTOR, groupSelector: ARROW_SELECTOR, description, element }];
  });
}

/** Returns the marks drawn in `figure`, without duplicates and ignoring the legend's own samples. */
export function findLegendMarks(figure: Element, getKindLabel: GetKindLabel): readonly LegendMark[] {
  const queryAll = (selector: string) =>
    [...figure.querySelectorAll(selector)].filter((candidate) => !candidate.closest('[data-legend]'));
  const byDescription = new Map(
    getMessageMarks(queryAll(ARROW_SELECTOR), getKindLabel).map((mark) => [mark.description, mark]),
  );
  for (const mark of MARKS) {
    if (byDescription.has(mark.description)) continue;
    const [element] = queryAll(mark.selector);
    if (element) byDescription.set(mark.description, { ...mark, element });
  }
  return [...byDescription.values()];
}
