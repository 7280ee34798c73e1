import type { Reasons } from '#/course/results/check-reason.fixture';
import { createCauseCheck } from '#/course/results/common-reasons.fixture';
import { listResponses } from '#/course/results/recorded-calls.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts } = run;
  const responses = listResponses(history);
  const paid = responses.filter(({ outcome }) => outcome === 'ok').length;
  const timedOut = responses.filter(({ observation }) => observation.as === 'timeout').length;
  const waited = Number(run.result.numbers['failed after a wait']);
  const showsBreaker = getTexts('shop').some((text) => text.startsWith('Breaker'));
  const shown = run.marks.flatMap((mark) =>
    mark.type === 'token' && mark.alt?.startsWith(`${mark.text} `) ? mark.alt : [],
  );
  const isCause = createCauseCheck(run, {
    'replies came after the timeout': timedOut > 0,
    'a message was dropped': run.hasCommand('drop'),
    'too many calls failed': responses.length > paid,
  });
  const reasons: Reasons = {
    '*. Also, *.': isCause,
    'Shop *, and every payment goes through it.': (state) => isCause(`Shop ${state}`),
    '*, so the breaker stopped * call(|s).': (cause, count) =>
      isCause(cause) && params.breaker === true && Number(count) <= responses.length - paid - timedOut,
    '*. The breaker stopped * call(|s), * after the restart.': (cause, count, late) =>
      isCause(cause) &&
      run.hasCrashed('payments') &&
      Number(late) <= Number(count) &&
      Number(count) <= responses.length - paid - timedOut,
    '*, and the breaker stopped no call.': (cause) => isCause(cause) && params.breaker === true,
    '*, and the shop kept calling.': (cause) => isCause(cause) && !params.breaker,
  };
  return [
    reasons,
    !(timedOut <= waited && waited <= responses.length - paid) &&
      `${waited} waited, but ${timedOut} timed out`,
    !shown.includes(`${paid} paid`) && `doesn’t show that ${paid} paid`,
    !shown.includes(`${waited} timed out`) && `doesn’t show that ${waited} timed out`,
    showsBreaker && !params.breaker && 'shows a breaker, but there is none',
  ];
};

export default oracle;
