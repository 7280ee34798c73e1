/**
 * “Which fallacy caused this?” Each invented incident is the recorded solution of a lesson's opening, as its team saw it.
 * `src/web/pages/incidents/incidents.slow.test.ts` reads every number of its texts from that run.
 */

export interface Fallacy {
  /** The slug of its lesson. */
  readonly lesson: string;
  readonly name: string;
  /** The same belief in everyday words. */
  readonly meaning: string;
  /** Completes “You would have seen …”. */
  readonly symptom: string;
}

/** In their usual order. */
export const fallacies = {
  reliable: {
    lesson: 'network-is-reliable',
    name: 'The network is reliable',
    meaning: 'What I send arrives.',
    symptom: 'a message that was sent, but never arrived',
  },
  latency: {
    lesson: 'latency-is-zero',
    name: 'Latency is zero',
    meaning: 'A call takes no time.',
    symptom: 'a steady wait for each call, which adds up over many calls',
  },
  bandwidth: {
    lesson: 'bandwidth-is-infinite',
    name: 'Bandwidth is infinite',
    meaning: 'I can send any amount.',
    symptom: 'a lot of data, and a delay that grows while you send',
  },
  secure: {
    lesson: 'network-is-secure',
    name: 'The network is secure',
    meaning: 'Nobody interferes.',
    symptom: 'a message that an attacker read, changed or forged',
  },
  topology: {
    lesson: 'topology-does-not-change',
    name: 'Topology doesn’t change',
    meaning: 'Servers never move.',
    symptom: 'calls to an address that used to be right',
  },
  administrator: {
    lesson: 'one-administrator',
    name: 'There is one administrator',
    meaning: 'I control every part.',
    symptom: 'old and new code that misread each other around a release',
  },
  transport: {
    lesson: 'transport-is-free',
    name: 'Transport cost is zero',
    meaning: 'Sending data is free.',
    symptom: 'a system that works, and a bill that is far too high',
  },
  homogeneous: {
    lesson: 'network-is-homogeneous',
    name: 'The network is homogeneous',
    meaning: 'Every link is like mine.',
    symptom: 'a setting that works on some links, and fails on others',
  },
} as const satisfies Record<string, Fallacy>;

export type FallacyId = keyof typeof fallacies;

interface IncidentOf<Answer extends FallacyId> {
  /** It is in the address and in saved answers. Like the title, it must not name the cause. */
  readonly id: string;
  readonly title: string;
  readonly story: string;
  /** Up to four lines of 36 characters. */
  readonly log: readonly string[];
  readonly fallacy: Answer;
  /** The id of the Live puzzle in that fallacy's lesson whose recorded solution is this incident. */
  readonly puzzle: string;
  /** What the team couldn't see. */
  readonly cause: string;
  readonly fix: string;
  /** For each wrong choice, what in the incident speaks against it. */
  readonly against: Readonly<Record<Exclude<FallacyId, Answer>, string>>;
  /** Wrong choices that an expert could defend. */
  readonly close: readonly Exclude<FallacyId, Answer>[];
}

export type Incident = { [Answer in FallacyId]: IncidentOf<Answer> }[FallacyId];

/** In the order in which they are asked, which must not be that of the fallacies. */
export const incidents: readonly Incident[] = [
  {
    id: 'slow-menu',
    title: 'Hungry in Sydney',
    story:
      'Our server in London has a menu of 12 dishes, each a line of text. Nora opens it in Sydney, and waits 2.1 s. The server is almost idle, and nothing fails.',
    log: [
      'GET dish 1    OK  5 ms of work',
      'GET dish 2    OK  5 ms of work',
      '…',
      'GET dish 12   OK  5 ms of work',
    ],
    fallacy: 'latency',
    puzzle: 'make-the-menu-slow',
    cause: 'The phone asks for each dish in turn, and each of the 12 round trips to London takes 170 ms.',
    fix: 'Ask for all dishes in a single call.',
    against: {
      reliable: 'Here every request gets its answer.',
      bandwidth: 'Here the whole menu is a few lines of text.',
      secure: 'Here the menu is right. It is only slow.',
      topology: 'Here every request finds the server.',
      administrator: 'Here nobody has released anything.',
      transport: 'Here the complaint is about time, not money.',
      homogeneous: 'Sydney’s link is longer, but nothing fails on it. Count the requests.',
    },
    close: ['homogeneous'],
  },
  {
    id: 'wrong-shop',
    title: 'A stranger answers',
    story:
      'Nora’s first order worked. Her second was answered by a hairdresser, who has never sold a pizza. Her third worked again, although we had fixed nothing. The log shows where her phone sent them.',
    log: ['order 1  to Elm St  OK', 'order 2  to Elm St  “not here”', 'order 3  to Oak St  OK'],
    fallacy: 'topology',
    puzzle: 'order-at-the-old-address',
    cause:
      'Sam’s kitchen has moved, but Nora’s phone keeps each address that it looks up for 6 s, like a DNS cache.',
    fix: 'Keep the old address working until every cached copy has expired.',
    against: {
      reliable: 'Here order 2 did arrive, and was even answered.',
      latency: 'Here nobody complains about waiting.',
      bandwidth: 'Here there are only a few small orders.',
      secure: 'A stranger did get the order, but the phone itself sent it to Elm St.',
      administrator: 'Here no code has changed. Compare the addresses.',
      transport: 'Here the harm is a missing pizza, not a bill.',
      homogeneous: 'Here the same link gives both results.',
    },
    close: ['secure'],
  },
  {
    id: 'burnt-pizza',
    title: 'It looked perfect',
    story:
      'Sam watches his oven on a tablet, and we have just made the camera’s pictures sharper. Today a pizza burnt while it looked perfect on the screen. No picture was lost.',
    log: ['picture 1   shown   1.2 s old', 'picture 40  shown   9.0 s old', 'picture 80  shown  17.0 s old'],
    fallacy: 'bandwidth',
    puzzle: 'burn-the-pizza',
    cause: 'The camera sends more data per second than the link can carry, so the pictures queue up.',
    fix: 'Send less, or drop old pictures instead of queueing them.',
    against: {
      reliable: 'Here the pictures are late, but none is lost.',
      latency: 'Here the wait isn’t steady: each picture is later than the last.',
      secure: 'Here each picture is genuine. It is only old.',
      topology: 'Here the pictures reach the right tablet.',
      administrator: 'Here the tablet reads the new pictures without trouble.',
      transport: 'Sharper pictures may cost more, but a bill burns no pizza.',
      homogeneous: 'Here there is only a single link.',
    },
    close: ['latency'],
  },
  {
    id: 'nine-pizzas',
    title: 'Dinner for nine',
    story:
      'Nora ordered from a café, and Sam baked far too much. Her order was sent once, arrived once, and was encrypted all the way. Neither program has changed.',
    log: ['phone    sent      amount=1', 'kitchen  received  amount=9', 'phone    received  OK'],
    fallacy: 'secure',
    puzzle: 'nine-pizzas',
    cause: 'An attacker in the café’s router flips a bit of the encrypted order. That needs no key.',
    fix: 'Use encryption that also detects changes, as TLS does.',
    against: {
      reliable: 'This order arrived. Noise can change bits too, but checksums catch nearly all of that.',
      latency: 'Here everything is on time.',
      bandwidth: 'Here there is a single tiny order.',
      topology: 'Here the order reaches the right kitchen.',
      administrator: 'Here neither program has changed.',
      transport: 'The pizzas are expensive, but sending the order wasn’t.',
      homogeneous: 'The café’s network does differ from ours, but no setting turns 1 into 9.',
    },
    close: ['reliable'],
  },
  {
    id: 'failed-but-baked',
    title: 'Failed, but baked',
    story:
      'Our app passed every test in the office, and it works on the train. On the ferry, the same app with the same settings says “Order failed”, yet Sam bakes the pizza.',
    log: ['train  380 ms  OK', 'ferry  500 ms  “Order failed”', 'ferry  600 ms  OK, too late'],
    fallacy: 'homogeneous',
    puzzle: 'fail-without-a-fault',
    cause: 'A timeout that was generous in the office is shorter than a round trip from the ferry.',
    fix: 'Measure each link, and set its timeout well above what you measure.',
    against: {
      reliable: 'Here the ferry’s “OK” does arrive.',
      latency: 'But this team did allow for a wait, and on the train that is enough.',
      bandwidth: 'Here each app sends a single small order.',
      secure: 'Here Sam bakes just what was ordered.',
      topology: 'The ferry moves, but its order finds Sam.',
      administrator: 'Here everyone runs the same version.',
      transport: 'Here the harm is a false error, not a bill.',
    },
    close: ['latency'],
  },
  {
    id: 'quiet-minute',
    title: 'The quiet minute',
    story:
      'The courier’s phone was dead, so our tracker had no news for its million customers. It answered every request promptly and correctly. Then our accountant called.',
    log: ['GET status  OK  20 kB  no news', 'GET status  OK  20 kB  no news', '… 60 times for each customer'],
    fallacy: 'transport',
    puzzle: 'pay-for-nothing',
    cause: 'Each phone asks every second, and the shop pays for every byte of every answer.',
    fix: 'Push each change when it happens. Poll only rarely, in case a push is lost.',
    against: {
      reliable: 'The courier is silent, but an accountant doesn’t call about that.',
      latency: 'Here nobody complains about slow answers.',
      bandwidth: 'Here the links carry all the data, and nothing is late.',
      secure: 'Here every request comes from a real customer.',
      topology: 'Here every request finds the tracker.',
      administrator: 'Here nobody has released anything.',
      homogeneous: 'Here all customers get the same answers, and no errors.',
    },
    close: ['bandwidth'],
  },
  {
    id: 'pizza-for-nobody',
    title: 'A pizza for nobody',
    story:
      'Three teams agreed to rename a field at the very same moment, and all were on time. Still, one of ten pizzas was baked with nowhere to go. No program logged an error.',
    log: [
      '2.1 s  phone    sends address',
      '3.0 s  all      run the new code',
      '3.8 s  kitchen  finds no deliverTo',
    ],
    fallacy: 'administrator',
    puzzle: 'lose-an-address',
    cause: 'An order with the old name was already on its way, and no team could update it.',
    fix: 'Let the kitchen read both names first. Then update the apps, and remove the old name last.',
    against: {
      reliable: 'Here every order arrives.',
      latency: 'The order did take a while, but that was harmless until the release.',
      bandwidth: 'Here the orders are small, and none queues up.',
      secure: 'Here the order arrives just as it was sent.',
      topology: 'The missing address is a customer’s. Every order finds the kitchen.',
      transport: 'Here the harm is a lost delivery, not a bill.',
      homogeneous: 'The versions do differ, but the same link works before and after.',
    },
    close: ['latency', 'homogeneous'],
  },
  {
    id: 'two-errors',
    title: 'Two errors, one pizza',
    story:
      'Four customers ordered, and the app gave up on two of them. One of those got a pizza anyway. Both programs kept running, and the other orders were quick.',
    log: [
      '#1  app: gave up  kitchen: baked',
      '#2  app: done     kitchen: baked',
      '#3  app: gave up  kitchen: no entry',
      '#4  app: done     kitchen: baked',
    ],
    fallacy: 'reliable',
    puzzle: 'lose-one-order',
    cause: 'The “OK” for #1 and order #3 are lost on the way, and the app never retries.',
    fix: 'Retry each order with the same ID until it is confirmed, and let the kitchen ignore repeats.',
    against: {
      latency: 'A late “OK” would explain #1, but order #3 never arrives at all.',
      bandwidth: 'Here the orders are small, and the last is quick.',
      secure: 'Here nothing is changed or forged.',
      topology: 'Here the same address works just before and just after.',
      administrator: 'Here nobody has released anything.',
      transport: 'Here the harm is a hungry customer, not a bill.',
      homogeneous: 'Here all orders use the same link.',
    },
    close: ['latency'],
  },
];
