/** Regression tests: links that once froze the page must be rejected after bounded work. */

import { expect, it } from 'vitest';
import { MAX_RECORDED_EVENTS } from '#/engine/runs/record-run';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { openLink, openRun } from '#/engine/share-links/open';
import { createPayload } from '#/engine/share-links/payload';
import { type NodeId, Recording } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import raft from '#/protocols/raft/scenarios/raft-log';
import registerData from '#/protocols/register/scenarios/register';
import { parseContent } from '../parse-content';

const { content } = parseContent({
  lessons: [],
  scenarios: [
    // The link below was made when this cluster of five was called `raft`.
    { source: 'raft', data: { ...raft, name: 'raft' } },
    { source: 'register', data: registerData },
  ],
});

/** A Raft cluster holds constant elections, and every message is duplicated and delayed by two hours. */
const endlessDuplicates =
  '#s=v2.hVRBbsIwEPzLnn1IDAjIH3pqe0IcjNmARWJHtkOpUP7etYuKomoxlziTmdn1SMwdrtBIAWhPxmI-Bo1WeeOgAa_aCALOKpzpbYNtvcElEnIlgrIRmjsMyqs-pBN2qKNx9s3YTwJq8UTU7YH06vaBvoemmtIkbwYy2d1B0aMSoF3fK3tMblf0h7TC2KWBnbGXkJmtdySH95rQmJZ8lzCJJy7_8HqGP_mLGb4o8pczfFnkr2b4iuHL4j7cvbh9OD63j2Tmcv7cnpz_gvHh-LO5qjMaS1H_klgVE0hBxVyzoGJCK6iYKP6pDu5QyiJRGAWTwwsFk8ELBXP_Fwrm7lmxF_mPn2ulUxGt_s5d411rqA8aKgobYmogASOx1rJ6_KhWjuNA-ZGKGmeakteX85fOKeqV3T71TsQhlQl90aMPzidvY494yyWUuyj5mBMGOoPcVqt1tdUw_QA';
/** Writes of a 60,000-character and a 12,000-character value. */
const hugeValue =
  '#s=v2.7c1BbsJADAXQu3idRUAUqlyki6qLlAwwKiQoCRQJ5e5NOEUX7208_rY1z7hHtS4itcfcptdz2Ke27nMXVfTpmIcx9VHEqR5Oc1JutqtNuWnmZB5ch6g-n5HbJj2iKouox1fZd5dL3TZRPeOe-u_5Lrf37ifNV23XzN9Efc77pe2uy9JhTn77PC7JvT7flo0PAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAgH8mpmn6KmJ_64euj-oZuW3SI6ptEfUY1W5dLqYimnxMw5zEavt-eNvtypj-AA';
const largeValue =
  '#s=v2.7dpBjgIhEIXhu9SaBWNajVxkFhMX2GBLVDDQ9kzS4e4DzhzCxf9tgEdV6gK1yiJmo8THKUT_upbRR5tDEiPZT6HMPouSiy2Xluhh9zHowbWkfTyKmK9VQnT-R4xWYufXMab73UYnZpXF51PrC3FJV9-6YnJtjNhbGPszPXrRuSXfOcw9Wezt2Ss-AQAAAAAAAAAAAAAAAAAAAAB4A1JrPSoZn7mk3Jfg_7fod39b9PuN7qoSFyZfWiIHdzpsz3st9Rc';

it.each([
  [
    'endlessly duplicated messages',
    endlessDuplicates,
    /More than 50000 messages and timers are under way|has changed/,
  ],
  ['a text of 60,000 characters', hugeValue, /op\.value: must have at most 400 characters/],
  ['a text of 12,000 characters', largeValue, /op\.value: must have at most 400 characters/],
])('%s', async (_, text, reason) => {
  const result = await openLink(text, content, loadProtocol);
  expect(result).toMatchObject({ ok: false, reason: expect.stringMatching(reason) });
});

it('rejects a run that invokes an operation without a label', async () => {
  const scenario = content.scenarios.register as Scenario;
  const module = await loadProtocol(scenario.protocol);
  const recording = new Recording(buildConfig(scenario, module), module.protocol);
  const node = scenario.nodes.find(({ role }) => role === 'client')?.id as NodeId;
  recording.applyCommand(0, { verb: 'invoke', node, op: { f: 'explode' } });
  const payload = createPayload({
    scenario,
    module,
    recording,
    index: recording.frontier(),
    at: 0,
  });
  expect(openRun(payload, scenario, module)).toMatchObject({
    ok: false,
    reason: expect.stringContaining('no operation called explode'),
  });
});

it('rejects a cursor beyond the event limit, whatever the time limit', async () => {
  const scenario = content.scenarios.raft as Scenario;
  const module = await loadProtocol(scenario.protocol);
  const recording = new Recording(buildConfig(scenario, module), module.protocol);
  const untilUs = 7_200_000_000;
  const payload = createPayload({ scenario, module, recording, untilUs, index: 0, at: 0 });
  const cursor = { index: MAX_RECORDED_EVENTS + 1, at: untilUs };
  expect(openRun({ ...payload, cursor }, scenario, module)).toMatchObject({
    ok: false,
    reason: expect.stringContaining('too many events'),
  });
});
