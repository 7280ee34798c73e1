import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import { listResponses } from '#/course/results/recorded-calls.fixture';
import { isAbout } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const checkLiveScores: SceneOracle = (run) => {
  const { history, params, getTexts } = run;
  const records = history.flatMap((item) => (item.type === 'recorded' ? item.record : []));
  const count = (name: string) =>
    records.filter((record) => record.kind === 'effect' && record.name === name).length;
  const offline = new Set<unknown>();
  for (const record of records) {
    if (record.kind === 'request') offline.add(record.id);
    if (record.kind === 'response') offline.delete(record.id);
  }
  const connected = run.isDown('phones') ? 0 : Number(params.users) - offline.size;
  const missing = Number(params.users) - connected;
  const fans = run.marks.filter((mark) => mark.type === 'person');
  const annoyed = fans.filter(({ mood }) => mood === 'annoyed').length;
  const noun = missing === 1 ? 'phone' : 'phones';
  const label = missing === 0 ? `${params.users} phones online` : `${missing} ${noun} offline`;
  const reasons: Reasons = {
    'They make no calls until they restart.': run.isDown('phones'),
    'The service had no room for *.': (calls) => Number(calls.replace(/\D/g, '')) === count('no room'),
    '* went to a service that was down.': (calls) => Number(calls.replace(/\D/g, '')) === count('down'),
  };
  return [
    reasons,
    run.checkNumbers({ connected, calls: count('call'), callsWhileDown: count('down') }),
    listResponses(history).length > count('accepted') && 'connects a phone without an accepted call',
    !getTexts('phones').includes(label) && `doesn’t show “${label}”`,
    annoyed !== Math.ceil((fans.length * missing) / Number(params.users)) && `shows ${annoyed} annoyed fans`,
  ];
};

const checkReconnect: SceneOracle = (run) => {
  const { history, params, getTexts } = run;
  const calls = history.filter((item) => item.type === 'recorded' && item.record.kind === 'effect');
  const connected = listResponses(history).filter(({ outcome }) => outcome === 'ok').length;
  const waveCount = new Set(calls.map(({ at }) => at)).size;
  const wasSlow = history.some(
    (item) => item.type === 'command' && item.command.verb === 'rule' && item.command.rules.delayUs,
  );
  const reasons: Reasons = {
    '*. Unanswered calls time out after *.': (fault, timeout) =>
      isTrueFault(run, fault) && isAbout(timeout, Number(params.timeoutUs)),
    '*, and each failed call made the waits longer.': (fault) =>
      isTrueFault(run, fault) && params.backoff !== 'fixed',
    'The phones are offline. Also, *.': (fault) => run.isDown('phones') && isTrueFault(run, fault),
    'The phones are offline, so they send nothing.': run.isDown('phones'),
    'The phones were offline, and then those that were left all called at once.': run.hasCrashed('phones'),
    'On the slow link, calls and replies took longer.': wasSlow,
    'Equal waits kept them in * waves, and the slow link added to the wait.': (waves) =>
      wasSlow && Number(waves) === waveCount,
    'Random waits spread the retries over time.': params.backoff === 'full jitter',
    'No call of the first wave got in, and equal waits kept them in * waves.': (waves) =>
      Number(waves) === waveCount,
    'Equal waits kept them in * waves, and at most * got in each time.': (waves, limit) =>
      Number(waves) === waveCount && Number(limit) === Number(params.queueCapacity) + Number(params.workers),
  };
  return [
    reasons,
    run.checkNumbers({ calls: calls.length }),
    !getTexts('phones').includes(`${connected} of ${params.users} connected`) &&
      `doesn’t show ${connected} connected`,
  ];
};

const oracle: SceneOracle = (run) => (run.scene === 'reconnect' ? checkReconnect : checkLiveScores)(run);

export default oracle;
