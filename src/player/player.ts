/**
 * A player: a run with its settings. A knob belongs to the whole run: setting it runs the world anew from its start, with
 * what was done by hand done again at the same moments, and shows the moment that was shown, or the end if it was there.
 */

import { commandsOf } from '#/scenario/action';
import { knobIn, refuseKnob, type Scalar } from '#/scenario/knobs';
import { resultAt } from '#/scenario/result';
import type { Action } from '#/scenario/schema/scenario';
import type { Micros, Step } from '#/sim';
import { already } from './already';
import type { PlayerOptions } from './options';
import { Runner } from './runner';
import { stillness } from './ticker';

type Done = Extract<Step, { readonly command: unknown }>;

/** A run with more entries is taken anew only when a knob is let go. */
const MOST_FOLLOWED = 4_000;

interface Earlier {
  readonly knobs: Readonly<Record<string, Scalar>>;
  /** How many steps the run had. */
  readonly steps: number;
}

export class Player extends Runner {
  /** Settings that can be taken back, the latest last. */
  private readonly sets: Earlier[] = [];
  /** The knob that is being dragged: all its places on the way are one change. */
  private dragged: string | null = null;
  /** Of the whole run before that change; undefined where it is too long to look ahead in. */
  private digestBefore: string | undefined;

  constructor(options: PlayerOptions) {
    super(options);
    this.open();
  }

  protected override open(): void {
    super.open();
    this.store.setState({ begun: false });
  }

  override play(): void {
    this.store.setState({ begun: true });
    super.play();
  }

  override seek(at: Micros, dragging = false): void {
    this.store.setState({ begun: true });
    super.seek(at, dragging);
  }

  override goTo(branch: number, index: number): void {
    this.store.setState({ begun: true });
    super.goTo(branch, index);
  }

  /** Where each knob stands, by its id. */
  knob(id: string): Scalar {
    const knob = this.scenario.knobs.find((each) => each.id === id);
    if (!knob) throw new Error(`${this.scenario.title} has no knob called ${id}.`);
    return knobIn(knob, { ...this.options.variant?.knobs, ...this.knobs });
  }

  /** Sets knobs for the whole run; the reason why not, or null. `dragging`: one of them is still in somebody's hand. */
  set(knobs: Readonly<Record<string, Scalar>>, dragging = false): string | null {
    const names = Object.keys(knobs).join(' ');
    for (const [id, value] of Object.entries(knobs)) {
      const knob = this.scenario.knobs.find((each) => each.id === id);
      const refused = knob ? refuseKnob(knob, value) : `There is no knob called ${id}.`;
      if (refused !== null) {
        this.store.setState({ refused });
        return refused;
      }
    }
    if (this.dragged !== names) {
      this.digestBefore = this.fingerprint();
      this.sets.push({ knobs: this.knobs, steps: this.done().length });
      const { begun, ended } = this.store.getState();
      this.store.setState({ before: begun && ended ? (this.result()?.says ?? null) : null });
    }
    this.dragged = dragging ? names : null;
    this.runWith({ ...this.knobs, ...knobs });
    const digest = this.fingerprint();
    this.store.setState({ unchanged: digest !== undefined && digest === this.digestBefore });
    return null;
  }

  /** Of the whole run. The result may count what no event holds, such as a bill. Undefined where the end is too far. */
  private fingerprint(): string | undefined {
    const ahead = this.ahead();
    if (!ahead) return undefined;
    return `${ahead.view.digest} ${resultAt(this.scenario, this.module, { ...ahead, metrics: null })?.says}`;
  }

  /** Whether a promise of the protocol holds at the cursor; null where it promises nothing of that name. */
  promise(name: string): boolean | null {
    const { properties } = this.module;
    const property = Object.hasOwn(properties, name) ? properties[name] : undefined;
    return property ? property.holds(this.view(), this.operations()) : null;
  }

  /** Whether the run is taken anew so soon that a knob can be dragged and followed. */
  isQuick(): boolean {
    return (this.ahead()?.trace.length ?? MOST_FOLLOWED + 1) <= MOST_FOLLOWED;
  }

  /** What was done by hand in the run that is shown. */
  private done(): readonly Done[] {
    const { branch } = this.store.getState();
    return this.recording.branch(branch).steps.filter((step): step is Done => 'command' in step);
  }

  private runWith(knobs: Readonly<Record<string, Scalar>>): void {
    const { begun, ended, run, at } = this.store.getState();
    const steps = this.done();
    this.stopTicking();
    this.machine.send({ type: 'PAUSE' });
    this.knobs = knobs;
    this.recording = this.newRecording();
    this.undone = [];
    this.recording.doInTime(steps);
    this.store.setState({
      branch: 0,
      index: 0,
      at: 0,
      selection: null,
      refused: null,
      fault: null,
      run: run + 1,
      measured: false,
      leftOut: this.recording.leftOut,
    });
    if (!begun) this.open();
    else this.seek(ended ? this.film().end : Math.min(at, this.film().end));
  }

  protected override canTakeBack(): boolean {
    return this.sets.length > 0;
  }

  override undo(): void {
    const last = this.sets.at(-1);
    if (!last || last.steps < this.done().length) return super.undo();
    this.sets.pop();
    this.runWith(last.knobs);
  }

  /** Why a command would have no effect at the cursor, or null. */
  refusal(command: Done['command']): string | null {
    const { branch, index } = this.store.getState();
    return this.recording.refusal(branch, index, command) ?? already(command, this.view());
  }

  override act(command: Done['command']): string | null {
    const refused = already(command, this.view());
    // A setting that changed nothing may matter after this.
    this.store.setState({ unchanged: false });
    if (refused === null) return super.act(command);
    this.store.setState({ refused });
    return refused;
  }

  /** Why a button would change nothing at the cursor, or null. */
  refusalOf(action: Action): string | null {
    return this.setAlready(action) ?? (action.command ? this.refusal(action.command) : null);
  }

  private setAlready({ turn = {}, command, later }: Action): string | null {
    const isTurned = Object.entries(turn).every(([id, value]) => this.knob(id) === value);
    const isSet = !command || (command.verb === 'set' && this.view().params[command.param] === command.value);
    return isTurned && isSet && !later ? 'That is set already.' : null;
  }

  /** Does what a button of the scenario says, and plays on. The reason why not, or null. */
  press(action: Action): string | null {
    // At the end of a run, a press starts it again.
    const set = this.isAtEnd() ? null : this.setAlready(action);
    if (set !== null) {
      this.store.setState({ refused: set });
      return set;
    }
    if (action.turn) {
      const refused = this.set(action.turn);
      if (refused !== null) return refused;
      this.open();
    }
    const commands = commandsOf(action);
    if (commands.length > 0 && this.isAtEnd() && !(action.at && this.runTo(action.at))) this.open();
    const from = Math.round(this.cursor);
    for (const { afterUs, command } of commands) {
      const refused = afterUs === 0 ? this.act(command) : this.actLater(from + afterUs, command);
      if (refused !== null) return refused;
    }
    this.play();
    return null;
  }

  private actLater(at: Micros, command: Done['command']): string | null {
    const { branch } = this.store.getState();
    const index = this.recording.advance(branch, at);
    return this.recording.act(branch, index, at, command).refused;
  }

  /** What has been set for the whole run, by knob. */
  settings(): Readonly<Record<string, Scalar>> {
    return this.knobs;
  }

  /** A run from its settings and what was done in it, as it was kept. Throws where it no longer fits. */
  load(steps: readonly Step[], knobs: Readonly<Record<string, Scalar>>): void {
    this.knobs = knobs;
    this.sets.length = 0;
    this.reset(steps);
  }

  /** Whether anything has been set or done by hand. */
  isChanged(): boolean {
    return Object.keys(this.knobs).length > 0 || this.done().length > 0;
  }

  /** As the scenario has it: nothing set, nothing done. */
  restore(): void {
    this.knobs = {};
    this.sets.length = 0;
    this.store.setState({ before: null, leftOut: 0, unchanged: false, begun: false });
    this.reset();
  }

  /** The same recording on another branch, at this cursor's time, for looking at beside this one. */
  glimpse(branch: number): Player {
    const { steps, opening, beats, ...options } = this.options;
    const other = new Player({ ...options, ticker: stillness, opening: { index: 0 } });
    other.recording = this.recording;
    other.metricsOf = this.metricsOf;
    other.showBranch(branch);
    other.follow(this.cursor);
    return other;
  }
}
