import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { isAbout } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, getEffects, hasEffect, isStopped } = run;
  const getValues = (name: string) =>
    history.flatMap((item) =>
      item.type === 'recorded' && item.record.kind === 'effect' && item.record.name === name
        ? [item.record.value]
        : [],
    );
  const bytes = getValues('billed').reduce<number>((sum, value) => sum + Number(value), 0);
  const isBill = (text: string) => Math.abs(Number.parseFloat(text.slice(1)) - 0.00009 * bytes) < 0.006;
  // Number 0 is “not yet”, which Nora knew from the start.
  const news = new Set(getValues('shown').filter((number) => number !== 0)).size;
  const repeats = getValues('no news').length + getValues('shown').length - news;
  const texts = marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []));
  const ticks = marks.filter((mark) => mark.type === 'token' && mark.glyph === 'tick');
  const storedCount = history.filter((item) => item.type === 'persisted' && item.key === 'latest').length;
  const findStored = (text: string) =>
    getEffects<{ text: string; sequenceNumber: number }>('latest').filter(
      ({ value }) => value.text.toLowerCase() === text.toLowerCase(),
    );
  const reasons: Reasons = {
    '“*” was held up: *.': (text, fault) =>
      findStored(text).some(({ value }) => getValues('shown').includes(value.sequenceNumber)) &&
      isTrueFault(run, fault),
    '*. A push was lost, and pushes aren’t repeated.': (fault) =>
      params.delivery === 'push' && news < storedCount && isTrueFault(run, fault),
    '* messages told Nora nothing new, and each is on the bill.': (count) => Number(count) === repeats,
    'The tracker hasn’t got the report, and the courier doesn’t repeat it.':
      storedCount !== getValues('reported').length,
    'The phone hasn’t got the push, and it never asks.':
      params.delivery === 'push' && getValues('shown').length < storedCount,
    'The tracker got the report, but no answer has brought it to Nora.': news < storedCount,
    'The courier has stopped, and sends no more reports.': isStopped('courier'),
    '“*” didn’t get through before a newer report replaced it.':
      news > 0 && news < getValues('reported').length,
    '“*” took * to the tracker, and * from there to Nora.': (text, _first, second) =>
      findStored(text).some((stored) =>
        getEffects('shown').some(({ at }) => isAbout(second, at - stored.at)),
      ),
    'The tracker sends only when something has changed.': params.delivery === 'push' && !hasEffect('no news'),
  };
  return [
    reasons,
    !isBill(`$${run.result.numbers.dollars}`) && 'the result has the wrong bill',
    !texts.some((text) => isBill(text.replace('Bill: ', ''))) && 'the stage shows the wrong bill',
    ticks.length !== news && `the ticks don’t show ${news} messages with news`,
    !texts.some((text) => text.startsWith(`${repeats} message`)) && `doesn’t count ${repeats} repeats`,
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  if (node !== 'tracker') return !label;
  const status = texts.map((text) => /^“(.*)”$/.exec(text)?.[1]).find(Boolean);
  return label === (status ?? 'no news');
};
