import { expect, it } from 'vitest';
import { compileDesign } from '../compile-design';
import { CASE_NAMES, createDesign, readCase } from '../designs.fixture';
import { listChoices } from './choices';
import { Referee } from './referee';
import { expectRefereeAgrees } from './referee.fixture';

const replay = (name: string, ids: string) =>
  new Referee(compileDesign(readCase(name))).replay(ids.split(' '));

it.each(CASE_NAMES)('agrees with the search on %s', (name) => {
  expectRefereeAgrees(compileDesign(readCase(name)));
});

it('judges the end only once nothing is held back', () => {
  expect(replay('move-job.bug', 'request.0 step.0')).toMatchObject({ isEnding: false, broken: [] });
  expect(replay('move-job.bug', 'request.0 step.0 late.0')).toMatchObject({ isEnding: false, broken: [] });
  expect(replay('move-job.bug', 'request.0 step.0 late.0 rest')).toMatchObject({
    isEnding: true,
    broken: [],
  });
  expect(replay('move-job.bug', 'request.0 step.0 crash.0')?.broken).toHaveLength(1);
});

it('charges a failure for an expiry while anything else can make progress', () => {
  const referee = new Referee(compileDesign(createDesign([{ write: 'x', expires: true }, { reply: 'ok' }])));
  expect(referee.replay(['request.0', 'step.0', 'expiry.0'])).toBeNull();
  expect(referee.replay(['request.0', 'step.0', 'early-expiry.0'])?.failuresLeft).toBe(1);
  expect(referee.replay(['request.0', 'step.0', 'step.0', 'expiry.0'])?.failuresLeft).toBe(2);
});

it('refuses a third failure', () => {
  const twice = 'request.0 crash.0 request.0 crash.0 request.0';
  expect(replay('new-key.fix', twice)?.failuresLeft).toBe(0);
  expect(replay('new-key.fix', `${twice} crash.0`)).toBeNull();
});

it('keeps refusing a design that is too large', () => {
  const referee = new Referee(compileDesign(readCase('oversell.fix')), 10_000);
  expect(() => referee.start()).toThrow('too large');
  expect(() => referee.start()).toThrow('too large');
});

it('tells two timers of one service apart', () => {
  const flows = ['relay', 'clean'].map((name) => ({
    name,
    service: 'app',
    on: 'timer',
    steps: [{ read: 'x' }],
  }));
  const program = compileDesign(createDesign([], { users: [], flows }));
  const choices = listChoices(program, new Referee(program).start(), String);
  expect(choices.map(({ action }) => action)).toEqual(['start app (relay)', 'start app (clean)']);
});

it('refuses to play out a very long run', () => {
  const design = createDesign([], {
    users: [],
    flows: [{ name: 'count', service: 'app', on: 'timer', steps: [{ change: 'y', by: 1 }] }],
    promises: [{ never: [{ item: 'y', is: 900 }] }],
  });
  const referee = new Referee(compileDesign(design));
  const start = referee.start();
  expect(() => referee.runToEnd(start)).toThrow('too large');
});
