/** Three chats that keep running: a quiz show, a team's chat, and dinner plans. Their designs differ in `order` and `holdsBack`. */

import { createLossSlider, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem, Slider } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms } from '#/engine/units';
import { chat } from '../chat';
import baseScenario from '../scenarios/spectrum';
import { type ChatFacts, ChatJudge, type ChatTag } from './chat-judge';
import { createChatScene, getOffsets, nameMessage } from './chat-scene';
import { type ChatDisk, type ChatMessages, type ChatParams, person, server } from './roles';
import { getUserId, type Story } from './story';

const RESEND_GAPS = 2.5;
/** No slider makes a post's way, or a round trip to the coordinator, as long as this. */
const DEADLINE_GAPS = 3.5;
/** Round numbers then start again, so that they fit on a screen. */
const MAX_ROUND = 99;

function createChat(story: Story): RunningSystem<ChatFacts, ChatTag> {
  const { users, coordinator, gapUs, delayMs, playbackUsPerSecond } = story;
  const servers = Object.keys(users);
  const links = servers.flatMap((a, index) => servers.slice(index + 1).map((b) => [a, b] as const));
  const roundGaps = story.getRound(1).length;
  const params: ChatParams = {
    order: 'arrival',
    holdsBack: true,
    coordinator,
    resendUs: RESEND_GAPS * gapUs,
    deadlineUs: DEADLINE_GAPS * gapUs,
  };
  const delays = Object.entries(story.delays).map(([id, { label, link: ends, maxMs }]): [string, Slider] => [
    id,
    {
      label,
      min: delayMs,
      max: maxMs,
      step: delayMs,
      defaultValue: delayMs,
      format: (value) => formatDuration(value * ms),
      getCommands: (value) => [setDelay([ends], value)],
    },
  ]);
  const scenario = {
    ...baseScenario,
    nodes: servers.flatMap((id) => [
      { id, role: 'screen' },
      { id: getUserId(id), role: 'person', label: users[id], host: id },
    ]),
    links: [
      ...links.map(([a, b]) => link(a, b, constantLatency(delayMs * ms))),
      ...servers.map((id) => link(getUserId(id), id, constantLatency(0))),
    ],
    params,
    playbackUsPerSecond,
    workload: [],
    script: [],
    knobs: [],
  } as typeof baseScenario as Scenario;
  return {
    scenario,
    module: {
      ...chat,
      protocol: defineProtocol<ChatMessages, ChatParams, ChatDisk>({
        name: scenario.protocol,
        roles: { screen: server, person },
        assumes: chat.protocol.assumes,
        params,
      }),
    },
    scene: createChatScene(story),
    lanes: [...servers, ...servers.map(getUserId)],
    ...(story.hidesTexts && { nameMessage: (message) => nameMessage(message) ?? message.kind }),
    clientGroups: Object.entries(users).map(([id, label]) => ({ label, nodes: [getUserId(id)] })),
    statusNames: story.statusNames,
    gapUs,
    recentCount: 3,
    getRequests(index) {
      const round = story.getRound((Math.floor(index / roundGaps) % MAX_ROUND) + 1);
      return (round[index % roundGaps] ?? []).map(({ server: id, afterMs = 0, draft }) => ({
        node: getUserId(id),
        op: draft ? { f: 'append', value: draft } : { f: 'get' },
        afterUs: afterMs * ms,
      }));
    },
    actions: {},
    gauges: {
      anomalies: {
        read: ({ anomalies: { length } }) => ({
          value: length,
          text: String(length),
          tone: length > 0 ? 'failed' : 'plain',
        }),
      },
      holds: {
        isTotal: true,
        read: ({ holdCount: value }) => ({
          value,
          text: String(value),
          tone: value > 0 ? 'waiting' : 'plain',
        }),
      },
      held: {
        read({ heldCounts }) {
          const value = Object.values(heldCounts).reduce((sum, count) => sum + count, 0);
          return { value, text: String(value), tone: value > 0 ? 'waiting' : 'plain' };
        },
      },
    },
    sliders: { ...Object.fromEntries(delays), loss: createLossSlider(links) },
    crashable: Object.fromEntries(servers.map((id) => [id, getOffsets(story, id).button])),
    cuttable: links,
    createJudge: (design, report) => new ChatJudge(story, { ...params, ...design }, report),
  };
}

const FRIENDS = { Ann: 'Ann', Bob: 'Bob', Cem: 'Cem' };
const STATUS_NAMES = {
  right: 'no anomaly',
  unsynced: 'not yet on every screen',
  unknown: 'no answer',
  error: 'server down or full',
};

/** In each round, Ann buzzes in Oslo, and then Ben in Lisbon. */
export const quizShow = createChat({
  users: { Oslo: 'Ann', Lisbon: 'Ben' },
  coordinator: 'Lisbon',
  nameServer: (id) => id,
  harms: ['swapped'],
  statusNames: { ...STATUS_NAMES, right: 'same order', wrong: 'order swapped' },
  gapUs: 200 * ms,
  playbackUsPerSecond: 100 * ms,
  delayMs: 40,
  delays: { delay: { label: 'Link delay', link: ['Oslo', 'Lisbon'], maxMs: 240 } },
  getRound: (number) => [
    [
      { server: 'Oslo', draft: { text: `Q${number} Ann` } },
      { server: 'Lisbon', afterMs: 90, draft: { text: `Q${number} Ben` } },
    ],
  ],
});

/** One for each round. There are enough that the texts of a test's run are unique. */
const TABLES = (
  'ads apps bills cards carts deals logs users jobs files tags notes keys maps fees links pages ' +
  'plans posts rates roles rules sales seats shops sites tasks teams tests tips tools trips votes'
).split(' ');

/** In each round, Cem and Ann ask about a table, and Bob answers Ann if he sees her question. */
export const teamChat = createChat({
  users: FRIENDS,
  coordinator: 'Bob',
  nameServer: (id) => `${id}’s phone`,
  harms: ['early'],
  statusNames: {
    ...STATUS_NAMES,
    right: 'after its causes',
    unknown: 'writer still waits',
    error: 'phone down or full',
    wrong: 'shown before a cause',
  },
  hidesTexts: true,
  gapUs: 1400 * ms,
  playbackUsPerSecond: 625 * ms,
  delayMs: 500,
  delays: { 'ann-cem': { label: 'Ann–Cem delay', link: ['Ann', 'Cem'], maxMs: 3500 } },
  getRound(number) {
    const table = TABLES[(number - 1) % TABLES.length];
    const question = `Need ${table}?`;
    return [
      [{ server: 'Cem', draft: { text: `Delete ${table}?` } }],
      [{ server: 'Ann', draft: { text: question } }],
      [{ server: 'Bob', draft: { text: `Yes, ${table}.`, question, otherwise: `Back up ${table}.` } }],
    ];
  },
});

/** In each round, Ann suggests pizza, Bob agrees if he sees that, and Cem reads after each of them. */
export const dinnerChat = createChat({
  users: FRIENDS,
  coordinator: 'Bob',
  nameServer: (id) => `${id}’s server`,
  harms: ['early', 'swapped', 'stale'],
  statusNames: { ...STATUS_NAMES, wrong: 'anomaly' },
  gapUs: 200 * ms,
  playbackUsPerSecond: 100 * ms,
  delayMs: 30,
  delays: {
    'bob-cem': { label: 'Bob–Cem delay', link: ['Bob', 'Cem'], maxMs: 240 },
    'ann-cem': { label: 'Ann–Cem delay', link: ['Ann', 'Cem'], maxMs: 240 },
  },
  getRound(number) {
    const question = `#${number} Pizza?`;
    const reply = { text: `#${number} OK.`, question, otherwise: `#${number} Sushi?` };
    return [
      [
        { server: 'Ann', draft: { text: question } },
        { server: 'Cem', afterMs: 80 },
        { server: 'Bob', afterMs: 160, draft: reply },
      ],
      [{ server: 'Cem', afterMs: 80 }],
    ];
  },
});
