import { expect, it } from 'vitest';
import { createActor, fromPromise, waitFor } from 'xstate';
import { loadDare } from '#/course/cards/dares/dare-play';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import type { SavedPlay } from '#/course/puzzles/solution';
import { Referee } from '#/engine/cards/by-hand/referee';
import { judgePromises } from '#/engine/cards/judge-promises';
import { checkDesign, finishSearch } from '#/engine/cards/search/check-design';
import { type DareInput, dareMachine } from './dare-machine';
import { toRuling } from './use-referee';

const load = (id: string) =>
  loadDare(PREPARED_DARES.find((dare) => dare.id === id) ?? expect.unreachable()) ?? expect.unreachable();
const GYM = load('gym-membership');
const CRASH = 'request.0 step.0 step.0 crash.0';
const UNPLAYED: SavedPlay = { moves: [], hints: 0, best: null };
const createPlay = (moves: string): SavedPlay => ({
  ...UNPLAYED,
  prediction: 'possible',
  moves: moves.split(' ').filter(Boolean),
});

const machine = dareMachine.provide({
  actors: {
    referee: fromPromise(async ({ input }) =>
      toRuling(new Referee(input.program).replay(input.ids) ?? undefined),
    ),
  },
});

function start(input: Partial<DareInput> = {}) {
  const actor = createActor(machine, {
    input: { loaded: GYM, saved: UNPLAYED, sent: null, ...input },
  }).start();
  const settle = async () =>
    (await waitFor(actor, (phase) => !phase.matches({ attacking: 'judging' }))).value;
  function send(event: Parameters<typeof actor.send>[0]) {
    actor.send(event);
    return settle();
  }
  const getContext = () => actor.getSnapshot().context;
  return {
    settle,
    send,
    getContext,
    play: (moves: string) => send({ type: 'change play', saved: createPlay(moves) }),
    search: () =>
      send({ type: 'end search', verdict: finishSearch(judgePromises(getContext().loaded.program)) }),
  };
}

it('asks for a verdict first, except on your own design', async () => {
  expect(await start().settle()).toBe('predicting');
  expect(await start({ isOwn: true }).settle()).toEqual({ attacking: 'choosing' });
});

it('replays only the new events, and gives the verdict after them', async () => {
  const { play, send, getContext } = start();
  await play(CRASH);
  expect(await play(`${CRASH} rest`)).toEqual({ attacking: 'replaying' });
  expect(getContext().firstNewEvent).toBe(5);
  const won = createPlay(`${CRASH} rest`);
  expect(await send({ type: 'change play', saved: { ...won, best: won.moves } })).toEqual({
    attacking: 'replaying',
  });
  expect(await send({ type: 'end replay' })).toEqual({ attacking: 'broken' });
});

it('waits for a harmless rest of the run, but not for one move or for Undo', async () => {
  const { play, send } = start();
  await play('');
  expect(await play('request.0')).toEqual({ attacking: 'choosing' });
  expect(await play('request.0 rest')).toEqual({ attacking: 'replaying' });
  expect(await send({ type: 'end replay' })).toEqual({ attacking: 'choosing' });
  expect(await play('request.0')).toEqual({ attacking: 'choosing' });
});

it('opens a saved win at its verdict, and starts over without the hint', async () => {
  const { settle, send, getContext } = start({ saved: createPlay(`${CRASH} rest`) });
  expect(await settle()).toEqual({ attacking: 'broken' });
  await send({ type: 'show hint', hintNumber: 1 });
  expect(await send({ type: 'change play', saved: UNPLAYED })).toBe('predicting');
  expect(getContext()).toMatchObject({ position: null, hintNumber: 0 });
});

it('drops the ruling on moves that were taken back', async () => {
  const { play, getContext } = start();
  await Promise.all([play(`${CRASH} rest`), play('request.0')]);
  expect(getContext().position?.moves).toHaveLength(1);
});

it('replays the search’s attack, even after moves that can’t be played', async () => {
  const { play, search, send } = start();
  expect(await play('step.7')).toEqual({ attacking: 'unplayable' });
  expect(await play('step.7 reveal')).toEqual({ revealed: 'searching' });
  expect(await search()).toEqual({ revealed: 'replaying' });
  expect(await send({ type: 'end replay' })).toEqual({ revealed: 'broken' });
});

it('asks why a design is safe until the reason is right', async () => {
  const loaded = load('book-auction');
  const wrong = loaded.dare.reasons?.findIndex(({ rebuttal }) => rebuttal);
  const right = loaded.dare.reasons?.findIndex(({ rebuttal }) => !rebuttal);
  const { play, search } = start({ loaded });
  await search();
  expect(await play(`reveal ${wrong}`)).toEqual({ revealed: 'asking' });
  expect(await play(`reveal ${wrong} ${right}`)).toEqual({ revealed: 'safe' });
});

it('only reports a search that didn’t finish', async () => {
  const report = checkDesign(GYM.program, { maxBytes: 1 });
  const verdict = { status: report.verdict, headline: '', caveat: '', coverage: [], report };
  const { send } = start({ saved: createPlay('reveal') });
  expect(await send({ type: 'end search', verdict })).toEqual({ revealed: 'reported' });
});

it('shows an attack from a link, whatever is saved', async () => {
  const { play, send } = start({ sent: new Referee(GYM.program).replay(`${CRASH} rest`.split(' ')) });
  expect(await send({ type: 'end replay' })).toEqual({ sent: 'broken' });
  expect(await play('reveal')).toEqual({ sent: 'broken' });
});
