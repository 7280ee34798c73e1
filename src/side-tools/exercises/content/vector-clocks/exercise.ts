import {
  between,
  cut,
  delay,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  oneWay,
  type RunFacts,
  range,
  schedule,
  withCalls,
  withEvidence,
} from '../../model/author';

const IDS = ['a', 'b', 'c'];

const getScreens = (run: RunFacts) => run.getOutputs<string[]>('screen');

/** Returns, for each edit, the versions that it replaces: those on its author's screen, and what they replaced. */
function getAncestors(run: RunFacts): ReadonlyMap<string, readonly string[]> {
  const screens = getScreens(run);
  const ancestors = new Map<string, readonly string[]>();
  for (const { node, value, order } of run.getCalls<{ text: string }>()) {
    const shown = screens.findLast((screen) => screen.node === node && screen.order < order)?.value ?? [];
    ancestors.set(value.text, [...new Set(shown.flatMap((text) => [text, ...(ancestors.get(text) ?? [])]))]);
  }
  return ancestors;
}

export default {
  title: 'Detect conflicting edits',
  summary: 'Tell a newer version of a note from a conflicting one.',
  difficulty: 'medium',
  task: [
    'Three phones share one note. An edit replaces every version that its phone shows at that moment. If two phones edit without seeing each other’s version, the edits conflict, and the phones must show both until a later edit replaces them.',
    'The starter code delivers each version reliably, but always shows the one that arrived last. No two edits have the same text.',
  ],
  nodes: IDS.map((id) => ({ id, label: id.toUpperCase(), icon: 'phone' })),
  calls: [
    [100, 'a', 'edit', { text: 'pizza' }],
    [400, 'b', 'edit', { text: 'sushi' }],
    [700, 'b', 'edit', { text: 'ramen' }],
    [1000, 'a', 'edit', { text: 'curry' }],
    [1900, 'c', 'edit', { text: 'tacos' }],
    [2200, 'a', 'edit', { text: 'salad' }],
  ],
  extraCalls: [
    ['b', 'edit', { text: 'soup' }],
    ['c', 'edit', { text: 'pizza pie' }],
    ['c', 'edit', { text: 'kebab' }],
  ],
  handlers: [{ usage: "node.on('edit', ({ text }) => …)", description: 'Called on any phone.' }],
  outputs: {
    screen: {
      nodes: IDS,
      label: 'Screen',
      showsLatest: true,
      writer: {
        method: 'show',
        shape: 'string[]',
        description:
          'Replaces the screen with an array of versions. Call it as soon as the phone’s versions change.',
      },
    },
  },
  faults: NETWORK_FAULTS,
  schedules: [
    schedule('a conflict that a third phone resolves', cut(between(['a'], ['b']), 300, 3000)),
    schedule('a conflict that a third phone resolves', cut(between(['a', 'c'], ['b']), 300, 1100)),
    ...longPartitions(between(['a'], ['b', 'c']), 300),
    ...longPartitions(between(['a', 'b'], ['c']), 900).slice(-1),
    schedule(
      'a conflict between three phones',
      cut(between(['a'], ['b', 'c']), 300, 3000),
      cut(between(['b'], ['c']), 300, 3000),
    ),
    withCalls(
      schedule('a dozen edits and a late message', delay(oneWay(['a'], ['b']), 5000, 50, 150)),
      'a',
      'edit',
      range(12).map((i) => ({ text: `draft ${i}` })),
    ),
  ],
  safety: {
    'No lost edit': {
      description: 'A version leaves a screen only for a version that replaces it.',
      findViolation(run) {
        const [screens, ancestors] = [getScreens(run), getAncestors(run)];
        return findFirst(screens, ({ node, value: shown }, i) =>
          findFirst(
            screens.slice(0, i).findLast((screen) => screen.node === node)?.value ?? [],
            (text) =>
              !shown.some((other) => other === text || ancestors.get(other)?.includes(text)) &&
              `${run.getName(node)} no longer shows “${text}”, nor any version that replaces it.`,
          ),
        );
      },
    },
    'No false conflict': {
      description: 'A screen never shows a version twice, or together with a version that replaces it.',
      findViolation(run) {
        const ancestors = getAncestors(run);
        return findFirst(getScreens(run), ({ node, value: shown }) =>
          findFirst(shown, (text, i) => {
            const name = run.getName(node);
            if (!ancestors.has(text)) return `${name} shows “${text}”, which no user wrote.`;
            if (shown.indexOf(text) < i) return `${name} shows “${text}” twice.`;
            const newer = shown.find((other) => ancestors.get(other)?.includes(text));
            return newer && `${name} shows “${text}” beside “${newer}”, which replaced it.`;
          }),
        );
      },
    },
  },
  liveness: {
    'Screens converge': {
      harm: 'lost',
      description: 'Once the faults are over, every phone shows every version that no edit has replaced.',
      findViolation(run) {
        const [screens, ancestors] = [getScreens(run), getAncestors(run)];
        const replaced = [...ancestors.values()].flat();
        const latest = [...ancestors.keys()].filter((text) => !replaced.includes(text));
        return findFirst(IDS, (id) => {
          const shown = screens.findLast(({ node }) => node === id)?.value ?? [];
          const missing = latest.find((text) => !shown.includes(text));
          const screen = screens.filter(({ node }) => node === id).slice(-1);
          const edits = run.getCalls<{ text: string }>().filter(({ value }) => value.text === missing);
          return (
            missing &&
            withEvidence(
              `${run.getName(id)} doesn’t show “${missing}”, which no edit replaced.`,
              ...screen,
              ...edits,
            )
          );
        });
      },
    },
  },
  hints: [
    'Keep an array of versions. Give each version a vector clock: an object with one counter per phone, such as `{ a: 2, b: 1 }`.',
    'Version X replaces version Y if none of X’s counters is smaller than Y’s. If neither replaces the other, keep both.',
    'A new edit has seen all versions on the screen. Take the maximum of each counter over all of them, then add 1 to this phone’s counter.',
  ],
  explanation: [
    'A vector clock counts how many edits of each phone a version has seen. Comparing the counters one by one gives three answers: older, newer or concurrent. A single number, such as their sum, can’t say “concurrent”.',
    'An edit merges the clocks of all versions on the screen. That is how it resolves a conflict: every other phone can then see that it replaces them all.',
  ],
} satisfies Exercise;
