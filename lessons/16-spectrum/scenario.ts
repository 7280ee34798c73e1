import { threeChats } from '#/protocols/posts/systems/three-chats';
import type { Authored, Scenario } from '#/scenarios';

const says = (node: string, value: string) => ({ node, op: { f: 'append', value } });
const looks = (node: string) => ({ node, op: { f: 'get' } });

export default {
  ...threeChats,
  name: 'spectrum',
  title: 'One chat, four promises',
  summary:
    'Ann, Bob and Cem plan their dinner in a chat. Each of them uses a server nearby. Ann writes “Pizza?”, and Bob writes “Sushi?” at the same time. Ann looks at the chat and writes “OK.” Then Bob and Cem look.',
  fold: false,
  front: ['promise', 'bob-to-cem', 'cem-looks'],
  press: [],
  verdicts: [
    { model: 'linearizable', yes: 'Linearizable', no: 'Not linearizable' },
    { model: 'sequential', yes: 'Sequential', no: 'Not sequential' },
    { property: 'no answer comes alone', yes: 'Causal', no: 'Not causal' },
  ],
  teller: 'chatting',
  explore: {
    ...{ depth: 80, states: 200_000 },
    workload: [
      { at: 0, ...says('Ann', 'Pizza?') },
      { at: 0, ...looks('Ann') },
      { at: 0, ...says('Ann', 'OK.') },
      { at: 0, ...says('Bob', 'Sushi?') },
      { at: 0, ...looks('Cem') },
    ],
  },
} satisfies Authored<Scenario>;
