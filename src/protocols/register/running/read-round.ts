/** Reads from a request's messages who replied to its replica, and what kept the others from it. */

import { groups } from 'd3-array';
import type { LoggedMessage } from '#/engine/running/ledger';
import type { Entry } from '#/engine/sim';
import { formatDuration, formatList } from '#/engine/text';
import { findMessage, isDeliveredBefore, type LoggedRequest } from './request-log';

/** `late` has arrived since. `under way` hasn't ended yet, so it may still be lost. */
export type Obstacle = 'cut' | 'lost' | 'down' | 'overtaken' | 'late' | 'under way';

/** Says why a message that wasn't delivered in time wasn't. */
function readObstacle({ end }: LoggedMessage): Exclude<Obstacle, 'overtaken'> {
  if (!end) return 'under way';
  if (end.type === 'delivered') return 'late';
  if (end.reason === 'receiver down') return 'down';
  return end.reason === 'cut' ? 'cut' : 'lost';
}

interface PeerReply {
  readonly peer: string;
  /** Null if its reply counted. */
  readonly obstacle: Obstacle | null;
}

/** Returns the kinds of the messages of a request's last exchange between replicas. */
function getExchangeKinds(request: LoggedRequest): readonly [ask: string, reply: string] {
  if (findMessage(request, 'forward')) return ['forward', 'answer'];
  return findMessage(request, 'store') ? ['store', 'stored'] : ['query', 'value'];
}

/** Lists what became of each peer's reply in the round's last phase, up to the entry that ended the round. */
export function listReplies(request: LoggedRequest, ending: Entry): PeerReply[] {
  const [askKind, replyKind] = getExchangeKinds(request);
  const readMissing = (message: LoggedMessage): Obstacle | null => {
    if (!isDeliveredBefore(message, ending)) return readObstacle(message);
    return request.ignored.includes(message) ? 'overtaken' : null;
  };
  return request.messages
    .filter(({ sent }) => sent.kind === askKind)
    .map((ask) => {
      const peer = ask.sent.to;
      const reply = request.messages.find(({ sent }) => sent.kind === replyKind && sent.from === peer);
      const askObstacle = readMissing(ask);
      if (askObstacle !== null || !reply) return { peer, obstacle: askObstacle };
      // A replica that crashed after its timeout didn't miss the reply for that reason.
      const obstacle = readMissing(reply);
      return { peer, obstacle: obstacle === 'down' ? 'late' : obstacle };
    });
}

function describeObstacle(obstacle: Obstacle, peers: readonly string[]): string {
  const names = formatList(peers);
  const isOne = peers.length === 1;
  switch (obstacle) {
    case 'cut':
      return isOne ? `the link to ${names} was cut` : `the links to ${names} were cut`;
    case 'lost':
      return isOne ? `a message to or from ${names} was lost` : `messages to or from ${names} were lost`;
    case 'down':
      return `${names} ${isOne ? 'was' : 'were'} down`;
    case 'overtaken':
      return `the other customer’s newer request cancelled its exchange with ${names}`;
    case 'late':
    case 'under way':
      return `the exchange with ${names} took longer than that`;
  }
}

/** Says why a replica sent an error, as in "A gave up after 350 ms, because the link to B was cut". */
export function describeTimeout(
  request: LoggedRequest,
  rejection: Entry,
  getName: (id: string) => string,
): string {
  const missing = listReplies(request, rejection).flatMap(({ peer, obstacle }) =>
    obstacle === null ? [] : { peer, obstacle: obstacle === 'under way' ? 'late' : obstacle },
  );
  const reasons = groups(missing, ({ obstacle }) => obstacle).map(([obstacle, replies]) =>
    describeObstacle(
      obstacle,
      replies.map(({ peer }) => getName(peer)),
    ),
  );
  const waitUs = rejection.at - (request.messages[0]?.end?.at ?? request.startUs);
  return `${getName(request.home)} gave up after ${formatDuration(waitUs)}, because ${reasons.join(', and ')}`;
}

/** Returns the one reason for which all missing replies of a failed request are missing, or null. */
export function findOnlyObstacle(request: LoggedRequest): Obstacle | null {
  const rejection = findMessage(request, 'rejection');
  const obstacles = new Set(
    rejection ? listReplies(request, rejection.sent).flatMap(({ obstacle }) => obstacle ?? []) : [],
  );
  return obstacles.size === 1 ? ([...obstacles][0] as Obstacle) : null;
}

/** Says why a client got no answer at all. Only a crash can cause that, because its link never fails. */
export const describeSilence = (request: LoggedRequest, home: string): string =>
  request.messages[0]?.end?.type === 'delivered'
    ? `${home} crashed before it could answer`
    : `${home} was down`;

/** Says what kept an update from a replica, as in "was stopped by the cut". */
export function describeMissedUpdate(update: LoggedMessage, receiver: string): string {
  switch (readObstacle(update)) {
    case 'cut':
      return 'was stopped by the cut';
    case 'lost':
      return 'was lost';
    case 'down':
      return `came while ${receiver} was down`;
    case 'late':
      return 'came too late';
    case 'under way':
      return 'hadn’t arrived';
  }
}
