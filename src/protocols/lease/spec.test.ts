import { delay, duplicate, message } from '#/engine/scenario/builders';
import { testSpecCases } from '../spec-cases.fixture';
import lastTable from './scenarios/frozen-lease';

const fenced = { checks: 'all tokens' };
const read = message('A', 'storage', 'read');
const readCopy = { ...read, copy: 1 };

await testSpecCases(lastTable, [
  ['reports a double booking', {}, [], 'violated: wrong: Booked twice: by B for Bob, by A for Nora.'],
  ['accepts a fenced write as an answer', fenced, [], 'ok: The table is booked once: by B for Bob.'],
  [
    'counts a booking on a lost disk',
    fenced,
    [[3727, 'wipe', 'storage']],
    'violated: wrong: Booked twice: by B for Bob, by A for Nora. The storage lost its disk.',
  ],
  [
    'reports a lost booking',
    fenced,
    [[9000, 'wipe', 'storage']],
    'violated: wrong: Bob was given the table, but the booking is lost.',
  ],
  [
    'doesn’t take a reused token for a duplicate write',
    fenced,
    [[700, 'wipe', 'lock']],
    'violated: wrong: Booked twice: by B for Bob, by A for Nora. The lock service lost its disk.',
  ],
  [
    'reports a refused guest whose booking was written',
    { ...fenced, freeze: 0 },
    [
      [511, duplicate(read)],
      [511, delay(readCopy, 4_000_000)],
      [726, delay(message('storage', 'A', 'done'), 9_000_000)],
    ],
    'violated: wrong: The table was booked for Nora, who was refused.',
  ],
  [
    'counts a guest whose server crashed',
    fenced,
    [[550, 'restart', 'A']],
    'degraded: 1 of 2 guests got no answer.',
  ],
  [
    'reports servers that wait for a lost message',
    {},
    [[550, 'crash', 'storage']],
    'violated: stuck: Servers A and B will wait for ever',
  ],
]);
