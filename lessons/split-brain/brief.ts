import { defineBrief, inTheEnd, when, whenAbove } from '#/course/author/briefs';

const BOOKING = 'the booking';
const HIGHEST = 'the highest token';
/** Each guest's request runs on another leader, so its value is both that leader's token and the booking. */
const own = { request: true } as const;
const refuse = { reply: 'refused', stop: true } as const;
const readTable = [{ read: BOOKING }, when(BOOKING, 'present', refuse)];
const refuseOldToken = whenAbove(HIGHEST, own, refuse);
const raise = { write: HIGHEST, value: own, only: 'higher' } as const;
const book = { write: BOOKING, value: own };
const READ_CODE = 'SELECT guest FROM tables WHERE id = 1;\n-- If there is a guest: say no, and stop.';
const BOOK_CODE = 'UPDATE tables SET guest = :guest\nWHERE id = 1;';
const tableWords = { action: 'check the table', otherwise: 'it is free', found: 'it is booked for {value}' };
const refuseWords = { action: 'tell {user} no' };

export default defineBrief({
  id: 'build-the-fence',
  replaces: ['close-the-fence'],
  title: 'Close the hole in the fence',
  situation:
    'Two leaders run the same code for a restaurant’s last table. The old one serves Nora, with fencing token #1. The new one serves Bob, with #2. Either can freeze at any step.',
  rules: 'Never tell both guests yes. Nora’s leader has token #1, and Bob’s has #2.',
  concept: 'Fence the reads too',
  hints: [
    'When does the storage learn that token #2 exists?',
    'The storage must refuse #1 from the moment when Bob’s leader reads “free”.',
  ],
  system: {
    parts: { Leader: 'service', Storage: 'database' },
    items: { [BOOKING]: { in: 'Storage' }, [HIGHEST]: { in: 'Storage', start: 1 } },
    users: [
      { name: 'Nora', asks: 'book', value: 1 },
      { name: 'Bob', asks: 'book', value: 2 },
    ],
  },
  looks: {
    [BOOKING]: { glyph: 'dining-table', values: { 1: 'Nora', 2: 'Bob' } },
    [HIGHEST]: { glyph: 'key', values: { 1: '#1', 2: '#2' } },
  },
  flows: [
    {
      name: 'book',
      service: 'Leader',
      on: 'request',
      trigger: 'Each leader runs this',
      words: { actor: '{user}’s leader', start: 'ask for the last table' },
      slots: 4,
      start: ['read', 'fenced', 'yes'],
      cards: [
        {
          id: 'read',
          isRequired: true,
          text: 'Read the table. Say no if it is taken',
          code: READ_CODE,
          steps: readTable,
          words: [tableWords, refuseWords],
        },
        {
          id: 'fenced',
          text: 'Book and save my token, unless a higher one is saved',
          code: `BEGIN;\nUPDATE fence SET token = :mine\nWHERE token <= :mine;\n-- If no row matched: roll back, say no.\n${BOOK_CODE}\nCOMMIT;`,
          steps: [
            {
              transaction: [
                { read: HIGHEST, lock: true },
                refuseOldToken,
                { write: HIGHEST, value: own },
                book,
              ],
            },
          ],
          words: [
            { action: 'show its token to the storage', found: 'the highest so far is {value}' },
            refuseWords,
            { action: 'start to save token {value}' },
            { action: 'start to book the table' },
            { action: 'finish saving its token and the booking' },
          ],
        },
        {
          id: 'yes',
          isRequired: true,
          text: 'Tell the guest yes',
          code: '-- Reply "yes".',
          steps: [{ reply: 'ok' }],
          words: [{ action: 'tell {user} yes' }],
        },
        {
          id: 'check',
          text: 'Read the highest token. Say no if mine is lower',
          code: 'SELECT token FROM fence;\n-- If token > :mine: say no, and stop.',
          steps: [{ read: HIGHEST }, refuseOldToken],
          words: [{ action: 'read the highest token', found: 'it is {value}' }, refuseWords],
        },
        {
          id: 'raise',
          text: 'Save my token, if it is higher',
          code: 'UPDATE fence SET token = :mine\nWHERE token < :mine;',
          steps: [raise],
          words: [{ action: 'save token {value}', otherwise: 'the storage already has {value}' }],
        },
        {
          id: 'again',
          text: 'Read the table again. Say no if it is taken',
          code: READ_CODE,
          steps: readTable,
          words: [tableWords, refuseWords],
        },
        {
          id: 'book',
          text: 'Book the table',
          code: BOOK_CODE,
          steps: [book],
          words: [{ action: 'book the table' }],
        },
      ],
    },
  ],
  promises: [
    {
      promise: {
        never: [
          { told: 'ok', user: 'Nora' },
          { told: 'ok', user: 'Bob' },
        ],
      },
      harm: 'One table, promised to both',
      reaction: { says: 'Hey, that’s my table!', about: BOOKING },
      reason: 'A leader may say yes only after it has read “free”, and the storage has accepted its booking.',
      cases: [
        {
          cards: ['read', 'book', 'yes'],
          reason: '“Book the table” checks no token, so the storage accepts it from any leader.',
        },
        {
          cards: ['read', 'raise', 'fenced', 'yes'],
          reason: 'Bob’s leader saved #2 only after it had read “free”.',
        },
        {
          cards: ['read', 'fenced', 'yes'],
          reason: 'The storage saw #2 only after Nora’s booking.',
        },
      ],
    },
    {
      promise: inTheEnd([{ told: 'ok' }], { item: BOOKING, is: own }),
      harm: 'Told yes, but not booked',
      reaction: { says: 'But you said yes!' },
      reason: 'A guest may hear yes only after a booking that no other leader can overwrite.',
    },
  ],
  rematch: {
    attack: { kind: 'race', user: 'Bob', before: ['fenced'] },
    safeguards: ['fenced'],
    caption: 'Bob’s leader saved #2 before it read the table. Nora’s leader has only #1, so it can’t book.',
    ending: [{ told: 'ok', user: 'Bob' }],
    headline: 'Both leaders read “free”, and only Bob gets the table',
  },
  reasons: [
    {
      text: 'The old leader notices that its lease has ended',
      rebuttal: 'It never looks at its lease. It still sends its booking.',
    },
    { text: 'After Bob’s leader has read, #1 can’t book' },
    {
      text: 'Only one leader runs the code at a time',
      rebuttal: 'Both run it at once, and both can read “free”.',
    },
    {
      text: 'The newer leader always gets the table',
      rebuttal: 'If Nora’s booking arrives before #2 is saved, she keeps the table, and Bob hears no.',
    },
  ],
  explanation:
    'The new leader saves #2 before it reads. An earlier booking shows up in that read, and the storage refuses a later one with #1. So the “free” that it has read stays true.',
  production:
    'Tokens must never repeat or go back. A leader must also handle its own requests one after another, because they all have the same token.',
});
