import { definePuzzles, delay, inFlight, message, ms, not, now, run, say, second } from '#/course/author';
import scenario, { oneRequest, parallelRequests } from './scenario';

const VISITS = 10;
const VISIT_INTERVAL_US = 1300 * ms;
/** Every 35th answer. The first comes early, so that every design meets one. */
const DELAYED_ANSWERS = [8, 43, 78, 113];
const isRarelySlow = run.counts('slowMenus', { atMost: 1 });

export default definePuzzles({
  kind: 'defend',
  id: 'rarely-slow',
  replaces: ['fast-menu'],
  title: 'Make slow menus rare',
  rules:
    'Nora’s menu loads 12 dishes with parallel requests, usually in 175 ms. But the network delays 1 answer in 35 by a second. At most one of her 10 menus may be slow. Choose one change.',
  concept: 'Tail latency',
  hints: ['A menu is complete when its last answer is in. How many chances does it have to be unlucky?'],
  scenario: { ...scenario, stop: { atUs: VISITS * VISIT_INTERVAL_US }, playbackUsPerSecond: 1600 * ms },
  variant: {
    ...parallelRequests,
    workload: Array.from({ length: VISITS }, (_, i) => ({
      at: 1 + i * VISIT_INTERVAL_US,
      node: 'phone',
      op: { f: 'open the menu' },
    })),
  },
  choices: [
    {
      label: 'Make one change',
      options: [
        { id: 'cache', label: 'Cache on the server: usually 170 ms', variant: { knobs: { work: 0 } } },
        { id: 'batched', label: 'Batch the requests: usually 230 ms', variant: oneRequest },
        { id: 'shorter', label: 'Load only 8 dishes: usually 175 ms', variant: { knobs: { dishes: 8 } } },
        { id: 'closer', label: 'Cut the distance: usually 65 ms', variant: { knobs: { distance: 6000 } } },
      ],
    },
  ],
  trials: [
    {
      title: '10 visits',
      variant: {
        script: DELAYED_ANSWERS.map((nth) =>
          inFlight(delay(message('server', 'phone', 'answer', nth), second)),
        ),
      },
      failures: [
        say(
          '{slowMenus} menus were slow. The delay is in the proxy, so a cache on the server can’t help. Each menu still waits for {all} answers.',
          not(isRarelySlow),
          now.params({ workUs: 0 }),
        ),
        say(
          '{slowMenus} menus were slow. Fewer requests help, but each menu still waits for the slowest of {all} answers.',
          not(isRarelySlow),
          now.params({ dishes: 8 }),
        ),
        say(
          '{slowMenus} menus were slow. A shorter trip speeds up the usual menu, but all {all} answers still pass the proxy.',
          not(isRarelySlow),
        ),
      ],
      success: 'Ten menus needed only {requests} answers, and {slowMenus} of them was delayed.',
    },
  ],
  explanation:
    'The design that is usually slowest is least often slow: a menu has one chance to be delayed, instead of 12. Batching helps only against a delay per request, like this proxy’s. A slow dish or a lost packet would hold up the whole batch.',
  outcomes: [
    {
      when: [not(isRarelySlow)],
      text: '{slowMenus} of 10 menus waited for one late answer',
      status: 'degraded',
      unit: '#',
      reaction: { person: 'Nora', mood: 'annoyed', says: 'Why is it slow so often?' },
    },
    {
      when: [isRarelySlow, run.counts('requests', VISITS)],
      text: 'One request per menu: only {slowMenus} in 10 slow',
      status: 'ok',
      reaction: { person: 'Nora', mood: 'pleased', says: 'Fast almost every time!' },
    },
  ],
});
