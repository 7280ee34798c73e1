import { definePlayground } from '#/course/author';
import { sales } from '#/protocols/paxos/running/sales';
import curves from './curves.json' with { type: 'json' };

const twice = {
  type: 'count',
  status: 'wrong',
  label: 'seats sold twice',
  singular: 'seat sold twice',
} as const;
const unsold = { type: 'gauge', gauge: 'unsold', label: 'seats unsold', singular: 'seat unsold' } as const;
const ballots = { type: 'gauge', gauge: 'ballots', label: 'ballots', singular: 'ballot' } as const;
const crash = [{ type: 'crash', node: 'ann' }] as const;
const duel = { type: 'set', slider: 'bob', value: 270 } as const;

export default definePlayground({
  system: sales,
  intro:
    'Ann’s and Bob’s servers compete for one seat after another, and three acceptors decide each seat with Paxos.',
  rows: [
    {
      id: 'at-once',
      label: 'Retry at once',
      rule: 'Both servers propose. After a rejection, a server retries at once.',
      params: {},
    },
    {
      id: 'random',
      label: 'Random wait',
      rule: 'Both servers propose. After a rejection, each waits randomly, up to 500 ms, and retries.',
      params: { backoffUs: 500_000 },
    },
    {
      id: 'leader',
      label: 'Leader',
      rule: 'Ann leads. After 4 s without her heartbeat, Bob leads too. Leaders retry at once.',
      params: { hasLeader: true },
    },
  ],
  sliders: ['bob', 'delay'],
  meters: [twice, unsold, ballots],
  curves,
  steps: [
    {
      id: 'find-the-duel',
      guess: {
        facts:
          'Messages take 100 ms. Acceptors need 150 ms to promise, and reject at once. So Ann’s accept arrives 450 ms after she starts. Bob’s first ballot is higher.',
        question: 'When must Bob start, so that “Retry at once” sells nothing?',
        options: ['With Ann', '270 ms later', '420 ms later'],
        answer: 1,
      },
      rows: ['at-once', 'random'],
      meters: [twice, unsold],
      controls: [{ type: 'slider', slider: 'bob' }],
      curve: { slider: 'bob', unit: 'per 100 seats, with our exact delays' },
      text: 'Let Bob start earlier, and find where the seats stay unsold.',
      hint: 'Set “Bob starts after” to about 270 ms, and wait until a sale ends.',
      needs: [
        { row: 'at-once', tag: 'duel' },
        { row: 'random', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'at-once',
          tag: 'by-ann',
          text: 'Ann’s accept arrives before Bob’s prepare. Let Bob start earlier.',
        },
        {
          row: 'at-once',
          tag: 'by-bob',
          text: 'Bob’s accept arrives before Ann’s next prepare. Let Bob start later.',
        },
      ],
      solution: [duel],
      conclusion:
        'With our delays, they duel if Bob starts 200 to 350 ms later. Any earlier, his accept beats Ann’s retry. “Random wait” sells almost every seat, because waiting breaks the rhythm. No seat is sold twice.',
    },
    {
      id: 'lose-the-leader',
      guess: {
        facts:
          'A leader avoids duels, as the only proposer. Each seat is on sale for 1.6 s, and a ballot takes 0.7 s. Now Ann’s server crashes, and stays down.',
        question: 'Which design leaves a seat unsold?',
        options: ['Neither', 'Both', 'Only Leader'],
        answer: 2,
      },
      rows: ['random', 'leader'],
      meters: [twice, unsold],
      controls: [
        { type: 'fault', label: 'Crash Ann’s server', repairLabel: 'Restart Ann’s server', changes: crash },
      ],
      text: 'Crash Ann’s server, and watch what Bob’s server does.',
      hint: 'Crash Ann’s server, and leave it down until Bob has got a seat in “Leader”.',
      needs: [
        { row: 'leader', tag: 'error' },
        { row: 'leader', tag: 'by-bob' },
        { row: 'random', tag: 'right', isSameRequest: true },
      ],
      solution: crash,
      conclusion:
        '“Leader” stopped selling, because Bob’s server waited for our 4 s timeout, which outlasts a sale. Then it took over, and sold again. “Random wait” has no leader to replace, and kept selling.',
    },
    {
      id: 'two-leaders',
      rows: ['at-once', 'leader'],
      meters: [twice, unsold],
      controls: [{ type: 'slider', slider: 'bob' }, { type: 'links' }],
      text: 'Nothing crashes. Make Ann and Bob duel in “Leader” too, until a seat stays unsold.',
      hint: 'Cut only the link between Ann and Bob, and let Bob start after 270 ms. Then wait for his timeout.',
      needs: [{ row: 'leader', tag: 'duel' }],
      misses: [
        {
          row: 'leader',
          tag: 'two-leaders',
          text: 'Both servers lead now. For a duel, each must reach a majority, and Bob must start 200 to 350 ms after Ann.',
        },
        {
          row: 'leader',
          tag: 'error',
          text: 'An unsold seat isn’t enough. For a duel, both servers must lead, and each must reach a majority.',
        },
        {
          row: 'at-once',
          tag: 'duel',
          text: 'The timing is right. “Leader” can duel once Bob’s server has missed Ann’s heartbeats for 4 s.',
        },
      ],
      solution: [duel, { type: 'cut', link: 'ann-bob' }],
      followUp: {
        text: 'Two leaders duel. Now get back to one leader, and sell a seat.',
        hint: 'Repair every cut link, so that Bob’s server hears Ann’s heartbeats again.',
        needs: [{ row: 'leader', tag: 'one-leader' }],
        misses: [
          {
            row: 'leader',
            tag: 'two-leaders',
            text: 'A seat was sold, but both servers still lead. Bob’s server follows again once it hears a heartbeat.',
          },
        ],
        solution: [{ type: 'heal', link: 'ann-bob' }],
      },
      conclusion:
        'Without heartbeats, both servers led and duelled. Even then, no seat was sold twice: Paxos is safe with any number of leaders. A single leader prevents duels, and now the seats sell again.',
    },
  ],
});
