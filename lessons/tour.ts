/**
 * The tour: its stops, their screens and their words. Puzzles, playground steps and incidents are the lessons' own, by id, and
 * an unknown id fails the build. In every text, words between stars are bold. A text must be true after any win, and
 * after Skip.
 */

import type { LiveControl } from '#/course/puzzles/live-moves';

export interface Idea {
  readonly title: string;
  readonly text: readonly string[];
  /** A term with a `still` of its own is a button, which shows that picture. */
  readonly terms?: readonly (readonly [term: string, meaning: string, still?: string])[];
  /** The id of a Live puzzle. The picture is the end of the learner's win, or else of its solution. */
  readonly still: string;
}

/** The id is the screen's address, `/tour/<id>/`, and must not give its answer away. */
export type Screen = { readonly id: string } & (
  | { readonly kind: 'puzzle'; readonly puzzle: string; readonly controls?: readonly LiveControl[] }
  | { readonly kind: 'incident' }
  | ({ readonly kind: 'idea' } & Idea)
  /** The playground of the stop's lesson, with only the step of this id. */
  | { readonly kind: 'playground'; readonly step: string }
  /** A hundred customers meet the designs of a brief, or the defences of a dilemma. */
  | { readonly kind: 'shop' | 'bank'; readonly puzzle: string }
);

export interface Stop {
  readonly id: string;
  readonly name: string;
  /** The slug of the lesson that says more. */
  readonly lesson: string;
  /** Leads from the stop before to the question that this one answers. */
  readonly lead: string;
  readonly question: string;
  readonly screens: readonly Screen[];
  /** Ends the stop, and is its entry on the last page. */
  readonly conclusion: { readonly title: string; readonly text: string };
}

export const stops: readonly Stop[] = [
  {
    id: 'no-answer',
    name: 'No answer',
    lesson: 'neither',
    lead: 'You have met the idea that runs through all six stops: *a machine knows only what has reached it.* From here on, you break things.',
    question: 'What can one missing answer cost?',
    screens: [
      { kind: 'puzzle', id: 'pay-twice', puzzle: 'pay-twice' },
      {
        kind: 'idea',
        id: 'silence',
        title: 'Silence doesn’t mean failure',
        text: [
          'A function in your own program returns or throws. A call to another machine can also do neither. That is an *unknown outcome*.',
          'So the caller *retries*, and the service must make that safe. Give every try of a payment the same ID, an *idempotency key*, and charge once for each key. Can you beat that?',
        ],
        still: 'pay-in-silence',
      },
      { kind: 'puzzle', id: 'beat-the-key', puzzle: 'beat-the-key' },
      { kind: 'shop', id: 'pizzas', puzzle: 'charge-once' },
    ],
    conclusion: {
      title: 'Retry, but make it safe',
      text: 'A call can succeed, fail, or leave you not knowing. Retry it only if doing it twice does no harm.',
    },
  },
  {
    id: 'fallacies',
    name: 'The fallacies',
    lesson: 'network-is-reliable',
    lead: 'It is easy to assume that every message arrives. That is one of eight famous false beliefs, the *fallacies of distributed computing*.',
    question: 'Can you spot the others in an incident?',
    screens: [
      { kind: 'incident', id: 'slow-menu' },
      { kind: 'incident', id: 'nine-pizzas' },
      { kind: 'incident', id: 'burnt-pizza' },
    ],
    conclusion: {
      title: 'Your code has beliefs',
      text: 'Code that works on your laptop can hide a false belief about the network. After an incident, ask which fallacy caused it.',
    },
  },
  {
    id: 'cap',
    name: 'CAP',
    lesson: 'cap',
    lead: 'A single server can be far away, or gone. So we keep copies of its data on several, which talk over that same network.',
    question: 'What if the copies can’t hear each other?',
    screens: [
      { kind: 'puzzle', id: 'rob-a-bank', puzzle: 'overdraw' },
      { kind: 'puzzle', id: 'server-b', puzzle: 'answer-bob' },
      {
        kind: 'idea',
        id: 'partition',
        title: 'Refuse, or guess',
        text: [
          'Server B knows only what has reached it. While a *partition* cuts it off, “nothing has happened” and “I haven’t heard” look the same. The *CAP theorem* says that you then can’t have both of these:',
        ],
        terms: [
          ['Consistency', 'Every answer is as if there were only one copy.'],
          ['Availability', 'Every running server gives a real answer, not an error.'],
        ],
        still: 'rob-the-bank',
      },
      { kind: 'bank', id: 'queue', puzzle: 'answer-bob' },
    ],
    conclusion: {
      title: 'Consistency or availability',
      text: 'A partition makes you choose. If the other side can write, a copy that is cut off must refuse, or risk a wrong answer.',
    },
  },
  {
    id: 'consistency',
    name: 'Consistency',
    lesson: 'spectrum',
    lead: 'A bank may prefer to refuse. A chat would rather answer, even if its copies differ.',
    question: 'How much may copies disagree?',
    screens: [
      { kind: 'puzzle', id: 'dinner', puzzle: 'two-restaurants', controls: ['partition'] },
      {
        kind: 'idea',
        id: 'four-models',
        title: 'Four promises about what you see',
        text: ['A *consistency model* says which surprises can’t happen.'],
        terms: [
          ['Linearizable', 'Once “Sushi?” is saved, everyone who looks sees it. This is CAP’s consistency.'],
          ['Sequential', 'Everyone sees the same order, but may see “Sushi?” late.'],
          ['Causal', 'A reply never shows before its question. Other messages may swap.'],
          ['Eventual', 'Any order for now. The copies agree in the end, if the writing stops.'],
        ],
        still: 'two-restaurants',
      },
      { kind: 'playground', id: 'four-chats', step: 'stronger-but-later' },
      { kind: 'puzzle', id: 'choose-a-model', puzzle: 'just-strong-enough' },
    ],
    conclusion: {
      title: 'Take the weakest promise that is enough',
      text: 'Linearizable, sequential, causal, eventual: a stronger model rules out more surprises, but can make your users wait.',
    },
  },
  {
    id: 'clocks',
    name: 'Clocks',
    lesson: 'clocks',
    lead: 'To keep causes first, servers must track what each writer had seen. That is work, and every computer already has a clock.',
    question: 'Why not just sort by time?',
    screens: [
      { kind: 'puzzle', id: 'lamp', puzzle: 'ignore-the-off', controls: ['slider'] },
      {
        kind: 'idea',
        id: 'skew',
        title: 'Each machine has its own time',
        text: [
          'If two clocks disagree, a newer write can look older. The rule *last writer wins* then throws it away, without an error. And clocks do disagree:',
        ],
        terms: [
          ['They drift', 'An error of 0.001 % is almost a second per day.'],
          ['Syncing is inexact', 'A time server’s answer travels for an unknown time.'],
          ['They jump', 'A correction can set a clock back.'],
        ],
        still: 'ignore-the-off',
      },
      { kind: 'playground', id: 'fix-the-lamp', step: 'outlast-a-slow-clock' },
    ],
    conclusion: {
      title: 'Count, instead of reading a clock',
      text: 'Timestamps from two machines don’t prove which write came first. Version numbers do, if the second replica has heard of the first write. To be sure, let a single server give them out.',
    },
  },
  {
    id: 'failures',
    name: 'Failure modes',
    lesson: 'cascading',
    lead: 'A machine can still time its own wait. That is a *timeout*, and after it comes the retry from the first stop.',
    question: 'What if every service retries at once?',
    screens: [
      { kind: 'puzzle', id: 'shop', puzzle: 'keep-the-shop-down', controls: ['crash'] },
      { kind: 'puzzle', id: 'rescue', puzzle: 'stop-the-storm' },
      {
        kind: 'idea',
        id: 'four-failures',
        title: 'Four ways to fail',
        text: [
          'The shop’s fault was short, but its own retries kept it down. That is one of four failures to plan for. *Choose each, to see it.*',
        ],
        terms: [
          ['Cascading failure', 'One part’s trouble spreads to the others.', 'keep-the-shop-down'],
          ['Partial failure', 'Some parts fail, while the others go on working.', 'fool-the-monitor'],
          ['Split brain', 'Two servers both think that they are in charge.', 'seat-both-guests'],
          ['Byzantine failure', 'A part keeps talking, but may say anything.', 'split-the-bank'],
        ],
        still: 'keep-the-shop-down',
      },
      { kind: 'playground', id: 'fix-the-shop', step: 'down-at-half-load' },
    ],
    conclusion: {
      title: 'To recover, ask for less',
      text: 'Your own retries can keep a system down long after the fault has gone. Give them a budget.',
    },
  },
];

/** The last stop ends on this question, and the last page answers it. */
export const ending = {
  lead: 'A payment, a bank, a chat, a lamp and a shop can all break without a villain. A missing message or a wrong clock is enough.',
  question: 'So what should you check in your own code?',
  checks: [
    ['What if no answer comes?', 'Use a timeout. The call may still have run.'],
    ['Is a retry safe?', 'Save an idempotency key with the work, under a unique index.'],
    ['Can retries pile up?', 'Give them a budget.'],
    ['May the answer be out of date?', 'Choose a consistency model.'],
    ['Does it sort writes by time?', 'Let a single server number them.'],
  ],
} as const;
