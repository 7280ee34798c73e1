import { expect, it } from 'vitest';
import { run } from './author';
import { findScenario, parseContent } from './parse-content';
import { modifyLesson, smallLesson } from './small-lesson.fixture';

const { scenario } = smallLesson;
const other = { ...scenario, name: 'other' };

it('parses lessons and scenarios', () => {
  const raw = {
    lessons: [{ slug: 'small', data: smallLesson }],
    scenarios: [{ source: 'rpc/scenarios/other', data: other }],
  };
  const { content, errors } = parseContent(raw);
  expect(errors).toEqual([]);
  expect(content.lessons.map((l) => [l.slug, l.data.quiz.length])).toEqual([['small', 3]]);
  expect(findScenario(content, 'other')?.name).toBe('other');
  expect(findScenario(content, 'nobody')).toBeNull();
  expect(findScenario(content, 'constructor')).toBeNull();
});

it('skips an incomplete lesson and reports the missing fields', () => {
  const { content, errors } = parseContent({
    lessons: [{ slug: 'small', data: { ...smallLesson, claims: undefined, quiz: null } }],
    scenarios: [],
  });
  expect(content.lessons).toEqual([]);
  expect(errors).toEqual(['lesson small: claims: must be a list; quiz: must be a list.']);
});

it('says where an undefined variant is used, beside other problems', () => {
  const data = {
    ...smallLesson,
    claims: [
      { kind: 'run', id: 'renamed', text: 'A claim.', variant: undefined, checks: [run.hasStatus('ok')] },
    ],
    quiz: [{ ...smallLesson.quiz[0], variant: undefined }],
    extraScenarios: null,
  };
  expect(parseContent({ lessons: [{ slug: 'small', data }], scenarios: [] }).errors).toEqual([
    'lesson small: lesson.ts uses an undefined variant at claims.0.variant, quiz.0.variant. Does scenario.ts export it under that name? extraScenarios: must be a list.',
  ]);
});

it('skips an invalid scenario and reports the invalid paths', () => {
  const broken = modifyLesson((l) => {
    (l.scenario.knobs[0] as { kind: unknown }).kind = { unit: 'ms', min: 0, max: 'much', step: 1 };
    (l.scenario as { playbackUsPerSecond: number }).playbackUsPerSecond = 3;
  }).scenario;
  const { errors } = parseContent({
    lessons: [],
    scenarios: [{ source: 'rpc/scenarios/x', data: broken }],
  });
  expect(errors).toEqual([
    'rpc/scenarios/x: playbackUsPerSecond: must be at least 100; knobs.0.kind.max: must be a number.',
  ]);
});

it('rejects a duplicate scenario name', () => {
  const scenarios = [
    { source: 'one', data: other },
    { source: 'two', data: other },
  ];
  expect(parseContent({ lessons: [], scenarios }).errors).toEqual([
    'two: another scenario is called other already.',
  ]);
});
