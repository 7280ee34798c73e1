import { answer, ask, claim, exhibit, numbers, option, run } from '#/course/author';
import * as variants from './scenario';

const lostPizza = (nth: number) => ({ type: 'persisted', key: 'ledger', contains: null, nth }) as const;

export const claims = [
  claim.sweep('both-names', {
    text: 'While the kitchen reads both names, the apps can switch at any time, in any order.',
    variant: variants.expandThenContract,
    knobs: { 'phone-deploys': [3, 4, 5, 6], 'web-deploys': [3, 4, 5, 6] },
    checks: numbers({ lost: 0 }),
  }),
];

const orderArrives = (from: string, message: number) =>
  ({ type: 'delivered', kind: 'order', from, message }) as const;

/** Only `order` loses its address, before the `next` order arrives. */
const expectOnlyLost = (order: ReturnType<typeof orderArrives>, next: typeof order) => [
  run.counts('lost', 1),
  run.inOrder(order, lostPizza(1)),
  run.inOrder(lostPizza(1), next),
];

export const quiz = [
  ask.predict('apps-first', 'Orders on their way during a rename', variants.withDeployTimes(6, 5, 5, 5), {
    situation:
      'Both apps order often, and switch to “deliverTo” at 5 s. Sam reads only “address” until 6 s, then both names for 5 s. Web orders travel 0.7 s, phone orders 1.7 s.',
    question: 'Which app loses an address?',
    section: 'The receiver learns both names first',
    hints: [
      'For each app, when can its last old order arrive, and its first new one? What does Sam read then?',
    ],
    reason:
      'An order is written by the code that runs when it leaves, and read by the code that runs when it arrives.',
    pauseBefore: { type: 'sent', kind: 'order', from: 'phone', nth: 5 },
    isScale: true,
    options: [
      option('neither', 'Neither app', run.counts('lost', 0))
        .because(
          'A new web order arrived before Sam knew “deliverTo”. Reading both names saved only the old phone order that came after 6 s.',
        )
        .rightIf('Sam reads both names from 5 s on', variants.withDeployTimes(5, 5, 5, 5)),
      option('web', 'Only the web shop', run.counts('lost', 1)).because(
        'A new web order arrived before 6 s, too early for Sam. The phone’s new orders arrived when he knew both names.',
      ),
      option('both', 'Both apps', run.counts('lost', 2))
        .because(
          'Only a web order brought the new name before 6 s. After that, the phone’s old and new orders arrived, and Sam read both.',
        )
        .rightIf('Sam drops “address” at 6 s', variants.withDeployTimes(6, 5, 5)),
    ],
    twin: {
      difference: 'Sam reads both names from 3 s to 6 s',
      variant: variants.withDeployTimes(3, 5, 5, 3),
      changes: ['kitchen-deploys', 'dual-read'],
      situation:
        'Both apps order often, and switch to “deliverTo” at 5 s. Sam reads both names from 3 s to 6 s, then only “deliverTo”. Web orders travel 0.7 s, phone orders 1.7 s.',
      question: 'Which app loses an address?',
      options: [
        option('neither', 'Neither app', run.counts('lost', 0)),
        option('web', 'Only the web shop', expectOnlyLost(orderArrives('web', 4), orderArrives('phone', 4))),
        option('phone', 'Only the phone', expectOnlyLost(orderArrives('phone', 5), orderArrives('web', 6))),
        option('both', 'Both apps', run.counts('lost', 2)),
      ],
      key: 'phone',
      because:
        'The phone’s last old order left before 5 s, but arrived after Sam had dropped “address”. The web shop’s old orders all came in time.',
    },
  }),
  ask.transfer('cents', 'Changing the unit of a field', {
    situation:
      'Your API replies with `price` in dollars, and you want to use cents. Old phone apps will stay in use for years. They ignore fields that they don’t know.',
    question: 'Which reply can you start to send today?',
    exhibit: exhibit.code('Today’s reply, and the old app', [
      '// server',
      'reply({ price: 12 });',
      '',
      '// old app',
      'show("$" + (response.price ?? 0));',
    ]),
    section: 'Silence doesn’t prove that the old name is gone',
    hints: ['Run the old app’s line with each reply. What does the customer see?'],
    reason: 'In a reply, add the new field and keep the old one. Never give an old name a new meaning.',
    options: [
      answer('both', '`{ price: 12, priceCents: 1200 }`').right(
        'Old apps show $12, and new apps read the new field.',
      ),
      answer('unit', '`{ price: 1200, unit: "cents" }`').wrong('Old apps ignore `unit`, and show $1200.'),
      answer('version', '`{ priceCents: 1200, version: 2 }`').wrong(
        'Old apps don’t check the version. They find no `price`, and show $0 without an error.',
      ),
      answer('moved', '`{ price: 1200, priceDollars: 12 }`').wrong(
        'Old apps don’t know `priceDollars`. They read `price`, and show $1200.',
      ),
    ],
  }),
  ask.breakingPoint('slower-phone', 'A phone that never updates', variants.withSlowerPhone, {
    situation:
      'Only the phone app still sends “address”, once per second. Sam stops reading that name when it hasn’t arrived for 4 s. The phone’s orders take 1.7 s, until its link suddenly gets slower.',
    question: 'What is the shortest new delay at which a pizza loses its address?',
    section: 'Silence doesn’t prove that the old name is gone',
    hints: ['How far apart do the last fast order and the first slow order arrive?'],
    reason:
      'The gap is 1 s plus the increase in delay. It passes 4 s when the delay grows by more than 3 s, to over 4.7 s.',
    label: 'Phone’s new delay',
    unit: 's',
    from: 2,
    to: 5.2,
    step: 0.2,
    key: 4.8,
    mistakes: { 'forgets the second between orders': 5.7, 'takes the delay for the gap': 4 },
    formerlyRight: [4.6, 5],
    safe: {
      text: 'Every pizza has an address',
      checks: numbers({ lost: 0 }),
      because:
        'Sam sees only the gaps between arrivals, not how long an order travels. With that delay, no gap reaches 4 s.',
    },
    broken: {
      text: 'Pizzas lose their address',
      checks: numbers({ lost: { atLeast: 1 } }),
      because: 'A shorter delay is enough: the gap also includes the second between two orders.',
    },
  }),
  ask.transfer('rename-column', 'Renaming a database column', {
    situation:
      'Servers get new code in a rolling deploy, and users edit their data all the time. Each step is complete before the next begins.',
    question: 'What is wrong with this plan?',
    exhibit: exhibit.proposal('Plan: rename the column “phone” to “mobile”', [
      'Step 1: add the column “mobile”.',
      'Step 2: copy “phone” to “mobile” in all rows.',
      'Step 3: deploy code that writes both columns and reads “phone”.',
      'Step 4: deploy code that writes both and reads “mobile”.',
      'Step 5: deploy code that uses only “mobile”.',
      'Step 6: drop “phone”.',
    ]),
    section: 'The receiver learns both names first',
    hints: ['A user changes their number just after step 2. Which column has the new number at step 4?'],
    reason:
      'Write both columns first, then backfill. Otherwise the copy goes out of date before anything keeps it up to date.',
    options: [
      answer('backfill', 'Step 2 must come after step 3.').right(
        'Until every server writes both columns, an edit changes only `phone`. Step 4 would then show the old number.',
      ),
      answer('read-first', 'Step 4 must come before step 3.').wrong(
        'With step 4 before step 3, servers would read `mobile` while others still write only `phone`, and miss those edits.',
      ),
      answer('drop-first', 'Step 6 must come before step 5.').wrong(
        'If you drop `phone` before step 5, the code of step 4 still writes it, and fails.',
      ),
      answer('together', 'Steps 3 and 4 must be one deploy.').wrong(
        'In one deploy for steps 3 and 4, new servers would read `mobile` while old servers write only `phone`.',
      ),
    ],
  }),
];
