/** The Lab without React. As in `useLiveRun`, each change goes through the moves' ids and makes a new player. */

import { assert, expect } from 'vitest';
import { createLabLink } from '#/course/lab/create-lab-link';
import { listLabBars } from '#/course/lab/lab-bars';
import { createLabSystem, type LabSystem, type LinkedRun } from '#/course/lab/lab-system';
import { readTry, setUpTry } from '#/course/puzzles/live';
import { addMoves, getLiveMoveId, type LiveMove } from '#/course/puzzles/live-moves';
import type { Point, ProtocolModule } from '#/engine/contracts';
import type { RunSetup } from '#/engine/runs/record-run';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { openLink } from '#/engine/share-links/open';
import { type EntryType, type Micros, nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadScenario } from '#/protocols/scenarios.fixture';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import type { Target } from '#/web/stage/gestures/fault-editor';
import { findDrag, findTarget } from '#/web/stage/gestures/gestures';
import { createStageModel } from '#/web/stage/model/stage-model';
import { createMotion } from '#/web/stage/motion/draw-motion';
import { addCommand, createLabEditor } from './create-lab-editor';

export class TestLab {
  readonly system: LabSystem;
  moves: readonly LiveMove[] = [];
  setup!: RunSetup;
  player!: Player;
  private readonly ticker = new ManualTicker();

  constructor(
    readonly scenario: Scenario,
    readonly module: ProtocolModule,
    link?: LinkedRun,
  ) {
    this.system = createLabSystem(scenario, module, link);
    this.change(readTry(this.system, this.module, this.system.linked?.moveIds ?? []).moves, link?.cursor.at);
  }

  get moveIds() {
    return this.moves.map(getLiveMoveId);
  }
  get model() {
    return createStageModel(this.player, 'wide');
  }
  get bars() {
    return listLabBars(this.system, this.module, this.moves, this.setup, this.player.recording.trace);
  }
  get editor() {
    return createLabEditor({
      system: this.system,
      player: this.player,
      moves: this.moves,
      beginsNow: this.system.isContinuous === true || !this.player.store.getState().hasEnded,
      play: (moves, atUs) => this.change(moves, atUs),
      preview() {},
    });
  }

  change(changed: readonly LiveMove[], atUs?: Micros): this {
    const { moves, invalidIds } = readTry(this.system, this.module, changed.map(getLiveMoveId));
    expect(invalidIds).toEqual([]);
    this.moves = moves;
    this.setup = setUpTry(this.system, this.module, moves);
    const opening = atUs === undefined ? undefined : { atUs };
    this.player = new Player({ ...this.setup, module: this.module, opening, ticker: this.ticker });
    expect(this.player.error).toBeNull();
    return this;
  }

  set(values: Readonly<Record<string, Scalar>>): this {
    const settings = Object.entries(values).map(([id, value]): LiveMove => ({ type: 'setting', id, value }));
    return this.change(addMoves(this.moves, settings));
  }

  request(node: string, op: { f: string; value?: string }): this {
    const at = this.player.now();
    return this.change(
      ...addCommand(this.system, this.moves, { at, command: { verb: 'invoke', node: nodeId(node), op } }),
    );
  }

  seek(atUs: Micros): this {
    this.player.seek(atUs);
    return this;
  }

  skip(): this {
    return this.seek(this.player.endUs);
  }

  /** Plays for some milliseconds of real time. */
  play(durationMs: number): void {
    this.player.play();
    for (let ms = 0; ms < durationMs; ms += 50) this.ticker.next(50);
  }

  /** Lists the menus of all nodes, links and cracks. */
  listActions() {
    const { model, editor } = this;
    const targets = [
      ...model.nodes.map((node): Target => ({ type: 'node', node })),
      ...model.links.map((link): Target => ({ type: 'link', link })),
      ...model.cracks
        .filter(({ phase }) => phase === 'present')
        .map((crack): Target => ({ type: 'crack', crack })),
    ];
    return targets.flatMap((target) => editor.listActions(model, target));
  }

  /** Does the first action whose label starts with this, in any case. */
  pick(start: string): this {
    const actions = this.listActions();
    const action = actions.find(({ label }) => label.toLowerCase().startsWith(start.toLowerCase()));
    assert(action, `“${start}” is not among: ${actions.map(({ label }) => label).join('; ')}`);
    action.apply();
    return this;
  }

  click(point: Point): this {
    const { model, player } = this;
    const target = findTarget(model, createMotion(player, model).placeMessages(player.now()), point, null);
    assert(target, `There is nothing at ${point}.`);
    this.editor.listActions(model, target)[0]?.apply();
    return this;
  }

  /** Returns the drag without letting go. */
  drag(from: Point, to: Point) {
    return findDrag(this.editor, this.model, [from, to], null, this.player.now()) ?? expect.fail('No drag.');
  }

  /** Of the whole run. */
  listTimesMs(type: EntryType): number[] {
    return this.player.recording.trace.flatMap((entry) => (entry.type === type ? entry.at / 1000 : []));
  }

  /** Opens a link, which must replay exactly, in a new Lab. Defaults to this run's, at the playhead. */
  async follow(
    hash = createLabLink(this.scenario, this.module, this.setup, this.player.now()),
  ): Promise<TestLab> {
    const { scenario } = this;
    const opened = await openLink(hash ?? '', { scenarios: { [scenario.name]: scenario } }, loadProtocol);
    if (!opened.ok) throw new Error(opened.reason);
    return new TestLab(scenario, this.module, opened.payload);
  }
}

export async function openLab(source: string | Scenario, link?: LinkedRun): Promise<TestLab> {
  const scenario = typeof source === 'string' ? await loadScenario(source) : source;
  return new TestLab(scenario, await loadProtocol(scenario.protocol), link);
}
