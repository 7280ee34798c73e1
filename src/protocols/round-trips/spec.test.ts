import { testSpecCases } from '../spec-cases.fixture';
import pizzaMenu from './scenarios/latency-is-zero';

const sydney = { distance: 17_000 };
const london = { distance: 10 };

await testSpecCases(pizzaMenu, [
  ['loads quickly nearby', london, [], 'ok: Nora waited 61 ms in London: 12 round trips.'],
  ['is slow from Sydney', sydney, [], 'degraded: Nora waited 2.1 s in Sydney: 12 round trips.'],
  ['hardly gains from a faster server', { ...sydney, work: 0.5 }, [], 'degraded: Nora waited 2.05 s'],
  [
    'counts a batch as one round trip',
    { distance: 7000, strategy: 'batched' },
    [],
    'ok: Nora waited 130 ms near Mumbai: 1 round trip.',
  ],
  [
    'counts parallel requests as one round trip',
    { ...sydney, strategy: 'parallel' },
    [],
    'ok: Nora waited 175 ms in Sydney: 1 round trip.',
  ],
  [
    'stops at a lost request',
    sydney,
    [[200, 'restart', 'server']],
    'violated: stuck: The menu is stuck forever at 1 of 12 dishes. The server crashed, and the phone never repeats a request.',
  ],
  [
    'goes on after a server restart between requests',
    sydney,
    [[100, 'restart', 'server']],
    'degraded: Nora waited 2.1 s',
  ],
  ['doesn’t take a crash for a loaded menu', sydney, [[400, 'restart', 'phone']], 'degraded: Nora got'],
  [
    'waits for a frozen server',
    sydney,
    [[200, { verb: 'pause', node: 'server' }]],
    'degraded: Nora got 1 of 12 dishes.',
  ],
  ['keeps a loaded menu after a crash', london, [[100, 'crash', 'phone']], 'ok: Nora waited 61 ms'],
  ['counts the wait for a restart', london, [[0, 'restart', 'phone']], 'ok: Nora waited 161 ms'],
  ['reports a menu that was never opened', {}, [[0, 'crash', 'phone']], 'untested: No work was done'],
]);
