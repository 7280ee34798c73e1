import { defineBrief, inTheEnd, when } from '#/course/author/briefs';

/** Each save adds 1 to both the level and the version, so one number stands for both. */
const LAMP = 'the lamp';
const STAMP = 'the timestamp';
const save = { write: LAMP, value: { read: LAMP, plus: 1 } } as const;
const READ = 'SELECT level, version FROM lamps\nWHERE id = :id;';
const SAVE = 'UPDATE lamps\nSET level = :level + 1, version = :version + 1';
const readWords = { action: 'read the lamp for {user}', found: 'it is “{value}”' };
const saveWords = { action: 'save {user}’s press as “{value}”' };

export default defineBrief({
  id: 'count-every-press',
  replaces: ['order-the-writes', 'keep-the-last-write'],
  title: 'Make every press count',
  situation:
    'A lamp is dim, at version 1 (v1). Ann and Ben each press “brighter” once. Ann’s phone stamps her press with 420, and Ben’s stamps his with 380. You may refuse a press.',
  rules: 'Each confirmed press must make the lamp brighter.',
  concept: 'Version check',
  hints: [
    'Both presses can read “dim, v1”. How can the second save notice that it is out of date?',
    'Save only if the version hasn’t changed. Then don’t confirm a press that wasn’t saved.',
  ],
  system: {
    parts: { Server: 'service', Database: 'database' },
    items: { [LAMP]: { in: 'Database', start: 1 }, [STAMP]: { in: 'Database' } },
    users: [
      { name: 'Ann', asks: 'press', value: 420 },
      { name: 'Ben', asks: 'press', value: 380 },
    ],
  },
  looks: {
    [LAMP]: { glyph: 'lamp-on', values: { 1: 'dim, v1', 2: 'medium, v2', 3: 'bright, v3' } },
    [STAMP]: { glyph: 'phone', values: { 380: 'time 380', 420: 'time 420' } },
  },
  flows: [
    {
      name: 'press',
      service: 'Server',
      on: 'request',
      trigger: 'For each press of “brighter”',
      words: { actor: 'the server', start: 'press “brighter”' },
      slots: 4,
      start: ['read', 'later', 'confirm'],
      cards: [
        {
          id: 'read',
          isRequired: true,
          text: 'Read the lamp’s level and version',
          code: READ,
          steps: [{ read: LAMP }],
          words: [readWords],
        },
        {
          id: 'later',
          text: 'Accept only the latest timestamp. Then save the next level',
          code: `UPDATE lamps SET changed_ms = :ms\nWHERE id = :id AND changed_ms < :ms;\n-- If a row changed:\n${SAVE}\nWHERE id = :id;`,
          steps: [{ write: STAMP, value: { request: true }, only: 'higher' }, when('last', 'ok', save)],
          words: [
            { action: 'accept {user}’s press ({value})', otherwise: 'it already has a press with {value}' },
            saveWords,
          ],
        },
        {
          id: 'confirm',
          isRequired: true,
          text: 'Confirm the press',
          code: '-- Reply "ok".',
          steps: [{ reply: 'ok' }],
          words: [{ action: 'confirm {user}’s press' }],
        },
        {
          id: 'number',
          text: 'Save the next level, with the next version number',
          code: `${SAVE}\nWHERE id = :id;`,
          steps: [save],
          words: [saveWords],
        },
        {
          id: 'refuse',
          text: 'If that saved nothing, refuse the press',
          code: '-- If no row changed:\n-- reply "try again", and stop.',
          // The outer test makes the card need a read, so that there is a step before it.
          steps: [when(LAMP, 'present', when('last', 'refused', { reply: 'refused', stop: true }))],
          words: [{ action: 'refuse {user}’s press' }],
        },
        {
          id: 'unchanged',
          text: 'Save the next level, if the version is unchanged',
          code: `${SAVE}\nWHERE id = :id AND version = :version;`,
          steps: [{ ...save, only: 'unchanged' }],
          words: [
            {
              action: 'save {user}’s press as “{value}”',
              otherwise: 'the version has changed since it read the lamp',
            },
          ],
        },
        {
          id: 'reread',
          text: 'Read the lamp again, to get its newest version',
          code: READ,
          steps: [{ read: LAMP }],
          words: [readWords],
        },
      ],
    },
  ],
  promises: [
    {
      promise: inTheEnd(
        [
          { told: 'ok', user: 'Ann' },
          { told: 'ok', user: 'Ben' },
        ],
        { item: LAMP, is: 3 },
      ),
      harm: 'Both got “ok”, but only one counted',
      reaction: { says: 'But we both pressed!' },
      reason: 'The server confirmed a press without knowing that it had made the lamp brighter.',
      cases: [
        {
          cards: ['number', 'confirm'],
          reason:
            'Both presses read v1, so both saved “medium, v2”. A version protects nothing unless each save checks it.',
        },
        {
          cards: ['later', 'refuse', 'confirm'],
          reason:
            'Ben’s 380 was checked before Ann’s 420, so both passed. But both had read “dim”, and a timestamp doesn’t show that.',
        },
        {
          cards: ['later', 'confirm'],
          reason:
            'Timestamps only pick which write stays. The other press didn’t count, although it was confirmed.',
        },
        {
          cards: ['unchanged', 'confirm'],
          reason:
            'The version had changed, so the second press saved nothing. But the server still confirmed it.',
        },
      ],
    },
  ],
  rematch: {
    attack: { kind: 'race', user: 'Ben', before: ['unchanged', 'later'] },
    safeguards: ['unchanged'],
    caption: 'Ben’s press read v1, but the lamp is at v2 now. So his write saves nothing.',
    ending: [
      { item: LAMP, is: 2 },
      { told: 'refused', user: 'Ben' },
    ],
    headline: 'Two presses race, and the out-of-date press is refused',
  },
  reasons: [
    {
      text: 'Versions tell the server who really pressed first',
      rebuttal: 'They only count saves. The first press to be saved gets v2, even if it was made later.',
    },
    { text: 'A save from an old version fails, and the user is told' },
    {
      text: 'Two presses can never read the same version of the lamp',
      rebuttal: 'Both can read v1. A read makes no other press wait.',
    },
  ],
  explanation:
    'The database checks the version and saves in one step, so only one press can turn v1 into v2. If the other press also read v1, it is refused, and its user can press again. No clock takes part.',
  production:
    'One database must check all writes to the lamp. After a refusal, the app can read the lamp and try again by itself. After a timeout, the press may already have counted.',
});
