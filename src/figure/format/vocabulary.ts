/**
 * What people call the things that a protocol names for itself: a call, a timer, a write to disk. The log, the inspector
 * and the feedback say these words, and never the engine's names, such as `bob/2` or the members of a state. They are
 * here for all protocols, and not in their folders, since a page speaks before a protocol is loaded.
 */

import type { Json } from '#/sim';

export interface Vocabulary {
  /** A call as a noun, to stand behind whose it is: "withdrawal of 60". Null: as anywhere. */
  readonly call?: (f: string, value: Json) => string | null;
  /** What a write to disk means, to stand behind who writes: "writes a charge of 10 to its ledger". */
  readonly write?: (key: string, value: Json, append: boolean) => string | null;
}

type Members = Readonly<Record<string, Json>>;
const membersOf = (value: Json | undefined): Members =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Members) : {};

/** A value as a person would write it: “red”, 40, 1 or 2. */
function plain(value: Json | undefined): string {
  if (value === null || value === undefined) return 'nothing';
  if (typeof value === 'string') return `“${value}”`;
  if (Array.isArray(value)) return value.map(plain).join(' or ');
  if (typeof value !== 'object') return String(value);
  const members = Object.entries(value).map(([name, member]) => `${name} ${plain(member as Json)}`);
  return members.join(', ') || 'nothing';
}

/** Of keys and values the key is said last, and only where there is one. */
function usualCall(f: string, asked: Json): string {
  const { key, value = asked } = membersOf(asked);
  const where = key === undefined ? '' : ` ${f === 'read' ? 'of' : 'to'} ${String(key)}`;
  if (f === 'read') return `read${where}`;
  if (f === 'write') return `write of ${plain(value)}${where}`;
  if (f === 'cas' && Array.isArray(value)) return `change from ${plain(value[0])} to ${plain(value[1])}`;
  if (f === 'remove') return `removal of ${String(value)}`;
  if (f === 'measure') return `measurement of ${plain(value)} ms`;
  return value === null ? f : `${f} of ${plain(value)}`;
}

/** An account knows only compare-and-set: whoever takes money out says what was there and what is left. */
function accountCall(f: string, asked: Json): string | null {
  const { key, value = asked } = membersOf(asked);
  if (f !== 'cas' || !Array.isArray(value))
    return f === 'write' && key === 'feed' ? `post ${plain(value)}` : null;
  const paid = Number(value[0]) - Number(value[1]);
  return paid > 0 ? `withdrawal of ${paid}` : `deposit of ${-paid}`;
}

/** The cells of a replica, each with the newest versions of its value. */
function cellsWritten(_key: string, value: Json): string | null {
  const cells = Object.entries(membersOf(membersOf(value).cells)).map(([key, cell]) => {
    const versions = membersOf(cell as Json).versions;
    const values = Array.isArray(versions) ? versions.map((version) => plain(membersOf(version).value)) : [];
    return `${key === '' ? '' : `${key} `}${values.join(' or ')}`;
  });
  return cells.length === 0 ? null : `stores ${cells.join(', ')}`;
}

function logWritten(key: string, value: Json, append: boolean): string | null {
  const { call, currentTerm, f, term, value: operand, votedFor } = membersOf(value);
  if (key === 'led') return `becomes leader of term ${plain(term)}`;
  if (key === 'term and vote') {
    return `stores term ${plain(currentTerm)}${votedFor ? ` and its vote for ${String(votedFor)}` : ''}`;
  }
  if (key !== 'log') return null;
  if (!append) return 'deletes entries from its log';
  const what =
    f === 'members'
      ? 'new members'
      : call === ''
        ? 'a no-op'
        : f === 'write'
          ? plain(operand)
          : `a ${usualCall(String(f), operand ?? null)}`;
  return `adds ${what} to its log (term ${plain(term)})`;
}

/** A post as people read it, and the buzzer of whoever pressed it. */
const postCall = (f: string, value: Json): string =>
  f === 'buzz' ? `buzz by ${String(value)}` : `post ${plain(value)}`;

/** The last of what a screen shows is what is new there. */
function postWritten(_key: string, value: Json): string | null {
  const last = Array.isArray(value) ? value.at(-1) : undefined;
  return last === undefined ? null : `shows ${plain(membersOf(last).text)}`;
}

/** Of a list and of a plan that people share. */
const editWords: Readonly<Record<string, string>> = { add: 'addition', choose: 'choice', remove: 'deletion' };
const editCall = (f: string, value: Json): string | null =>
  Object.hasOwn(editWords, f) ? `${editWords[f]} of ${plain(value)}` : null;

/** A list of additions, each an item and a number of its own. */
function listWritten(_key: string, value: Json): string {
  const tags = (membersOf(value).tags ?? []) as readonly string[];
  return tags.length === 0 ? 'saves an empty list' : `saves a list: ${tags.join(', ')}`;
}

function verdictWritten(_key: string, value: Json): string {
  const { is, peer } = membersOf(value);
  return is === 'dead' ? `declares ${String(peer)} dead` : `notes that ${String(peer)} is back`;
}

/** A line of a log, as it stands there. */
function lineWritten(_key: string, value: Json): string {
  const { job, says } = membersOf(value);
  return `writes “${String(job)} ${String(says)}” to its log`;
}

/** What servers that pass jobs on are asked for. */
function jobCall(f: string, value: Json): string {
  if (f === 'tell') return `message to ${String(value)}`;
  return f === 'open' ? 'opening' : `order of ${String(value)}`;
}

/** What the shop and its warehouse write about an order, such as order 2. */
function orderWritten(key: string, value: Json): string | null {
  const { n, message } = membersOf(value);
  if (key === 'orders') return `saves order ${plain(n)}${message ? ' and its message to the warehouse' : ''}`;
  if (key === 'sent') return `notes that the warehouse has order ${plain(n)}`;
  return key === 'parcels' ? `sends a parcel for order ${plain(n)}` : null;
}

const deeds: Readonly<Record<string, string>> = {
  done: 'books it',
  refused: 'notes that it is full',
  compensated: 'notes that the trip is cancelled',
};

/** What a service did for a trip, or how the trip stands in the log of the site. */
function tripWritten(key: string, value: Json): string {
  if (key === 'log') return `writes “${String(membersOf(value).is)}” to its log`;
  return deeds[String(value)] ?? 'cancels it';
}

/** An acceptor's two writes, and the number that a proposer never uses again. */
function proposalWritten(key: string, value: Json): string | null {
  if (key === 'promised') return `promises to refuse proposals below ${plain(value)}`;
  if (key === 'number') return `begins proposal ${plain(value)}`;
  const { n, value: stored } = membersOf(value);
  return key === 'accepted' ? `stores ${plain(stored)} (proposal ${plain(n)})` : null;
}

const register: Vocabulary = { write: cellsWritten };
const account: Vocabulary = { call: accountCall, write: cellsWritten };

const vocabularies: Readonly<Record<string, Vocabulary>> = {
  ask: { write: verdictWritten },
  bank: account,
  'bank-and-feed': account,
  chat: { call: (f, value) => (f === 'get' ? 'look' : postCall(f, value)), write: postWritten },
  checkout: { call: (_f, value) => `order of a ${String(value)}`, write: orderWritten },
  comments: {
    call: (f) => (f === 'again' ? 'second try' : f === 'move out' ? 'end of new comments' : 'comment'),
    write: (key) => (key === 'ledger' ? 'shows the comment to your friends' : null),
  },
  'dinner-plan': { call: editCall, write: cellsWritten },
  generals: {
    call: (_f, value) => `order to ${String(value)}`,
    write: (_key, value) => (value === true ? 'decides to pay' : 'decides not to pay'),
  },
  lease: {
    call: (_f, value) => `booking for ${String(value)}`,
    write: (key, value) =>
      key === 'bookings'
        ? `books the table for ${plain((value as Json[]).map((one) => membersOf(one).guest ?? null)).replaceAll(' or ', ' and ')}`
        : `stores ${key} ${plain(value)}`,
  },
  paxos: {
    call: (_f, value) => `booking for ${String(value)}`,
    write: proposalWritten,
  },
  payments: {
    call: (_f, value) => `payment of ${plain(value)} dollars`,
    write: (key, value) =>
      key === 'ledger'
        ? `charges ${plain(membersOf(value).amount)} dollars`
        : `saves key ${plain(membersOf(value).n)}`,
  },
  posts: { call: postCall, write: postWritten },
  price: register,
  raft: { write: logWritten },
  register,
  relay: { call: jobCall, write: lineWritten },
  rpc: {
    write: (key, value) =>
      key === 'ledger' ? `writes a charge of ${plain(membersOf(value).amount)} to its ledger` : null,
  },
  saga: { call: () => 'trip', write: tripWritten },
  'shared-list': { call: editCall, write: listWritten },
  'shopping-list': { call: editCall, write: cellsWritten },
  'two-phase-commit': {
    write: (key, value) => (key === 'state' ? `writes ${plain(value)} to its disk` : null),
  },
};

const of = (protocol: string): Vocabulary =>
  Object.hasOwn(vocabularies, protocol) ? (vocabularies[protocol] as Vocabulary) : {};

/** "withdrawal of 60". */
export const callWords = (protocol: string, f: string, value: Json): string =>
  of(protocol).call?.(f, value) ?? usualCall(f, value);

/** "adds “red” to its log (term 1)". */
export const writeWords = (protocol: string, key: string, value: Json, append: boolean): string =>
  of(protocol).write?.(key, value, append) ?? `writes ${key} to its disk`;

/** Timers by how their names begin: what people call them, and what one does when its time has come. */
const timers: readonly (readonly [RegExp, string, string])[] = [
  [/^(?:time-out|give up on |wait for )/, 'timeout', 'runs out'],
  [/^election/, 'election timeout', 'runs out'],
  [/^pause /, 'pause before the retry', 'ends'],
  [/^(?:retry|tell again)/, 'retry timer', 'goes off'],
  [/^poll/, 'clock sync timer', 'goes off'],
  [/^gossip/, 'replication timer', 'goes off'],
  [/^stopwatch/, 'stopwatch', 'stops'],
  [/^(?:work|job|bake|answer) /, 'work on a request', 'is done'],
];

/** Of a timer: "timeout", and "runs out". */
export function timerWords(name: string): { readonly noun: string; readonly fires: string } {
  const [, noun, fires] = timers.find(([begins]) => begins.test(name)) ?? [null, `${name} timer`, 'goes off'];
  return { noun, fires };
}
