import { checkReason, type Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const SERVERS = ['A', 'B', 'C'];

const oracle: SceneOracle = (run) => {
  const { history, params, marks, getTexts, hasEffect, hasCrashed, hasCommand } = run;
  const down = new Set<string>();
  const dead = new Set<string>();
  const falseAlarms: string[] = [];
  for (const item of history) {
    if (item.type === 'crashed') down.add(String(item.node));
    if (item.type === 'restarted') down.delete(String(item.node));
    if (item.type === 'crashed' && item.node === 'monitor' && item.disk === 'lost') dead.clear();
    if (item.type !== 'persisted' || item.key !== 'verdicts') continue;
    const { peer, status } = item.value as { peer: string; status: string };
    if (status === 'back') dead.delete(peer);
    else dead.add(peer);
    if (status === 'dead' && !down.has(peer)) falseAlarms.push(peer);
  }
  const verdicts = getTexts('monitor').filter((text) =>
    /^(dead|alive|alive again|silent|no orders|–)$/.test(text),
  );
  const missed = params.limit === 1 ? 'an answer' : `${params.limit} answers in a row`;
  const causes: Reasons = {
    '(Server|server)(s|) * (was|were) paused': (names) =>
      splitList(names).every((name) => hasCommand('pause', name)),
    '(Server|server)(s|) * (was|were) cut off': (names) =>
      splitList(names).every((name) => hasCommand('cut', name)),
    '(Server|server)(s|) * had only just restarted': (names) => splitList(names).every(hasCrashed),
    '(Server|server)(s|) * answered too late': (names) =>
      splitList(names).every((name) => hasCommand('rule', name)),
    '(Server|server)(s|) * lost messages': (names) =>
      splitList(names).every((name) => hasCommand('rule', name) || run.isLossy(name)),
  };
  const reasons: Reasons = {
    '*, which looks like a crash.': (list) =>
      falseAlarms.length > 0 && list.split(/(?<=[a-z]) and /).every((cause) => !checkReason(cause, [causes])),
    'The monitor missed *, and can’t see why.': (limit) => limit === missed && falseAlarms.length > 0,
    'A monitor notices nothing while it isn’t asking.':
      hasCrashed('monitor') || hasCommand('pause', 'monitor') || hasCommand('slow', 'monitor'),
    'The run ended before the monitor had missed *.': (limit) =>
      limit === missed && [...down].some((server) => !dead.has(server)),
    'No server missed *.': (limit) => limit === missed && !hasEffect('verdicts'),
    'No other server missed *.': (limit) => limit === missed && falseAlarms.length === 0,
    'Server(s|) * crashed and restarted, and the monitor never reported it.': (names) =>
      splitList(names).every(hasCrashed),
  };
  return [
    reasons,
    run.checkNumbers({ falseAlarms: falseAlarms.length }),
    ...SERVERS.flatMap((server, i) => {
      const label = marks.find(({ alt }) => alt?.startsWith(`${server}: `))?.alt ?? '';
      const count = falseAlarms.filter((peer) => peer === server).length;
      return [
        !down.has('monitor') &&
          (verdicts[i] === 'dead') !== dead.has(server) &&
          `shows ${server} as ${verdicts[i]}`,
        Number(/(\d+) false/.exec(label)?.[1] ?? 0) !== count &&
          `“${label}”, but it had ${count} false alarms`,
        label.endsWith(': really dead') && !down.has(server) && `calls the running ${server} really dead`,
      ];
    }),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, isRunning }) =>
  label === (node !== 'monitor' && isRunning ? 'running' : '');
