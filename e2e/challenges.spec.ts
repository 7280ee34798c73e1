// Solves every challenge through the UI, by replaying its reference solution.

import type { Locator } from '@playwright/test';
import { type Challenge, challenge as challengeSchema } from '../src/course/schema/challenge';
import { getActionCommands } from '../src/engine/scenario/action-commands';
import type { TimedCommand } from '../src/engine/scenario/faults';
import { runToEnd } from '../src/engine/scenario/finished-run';
import { getInitialKnobValue, type Scalar } from '../src/engine/scenario/knobs';
import { formatNode } from '../src/engine/scenario/labels';
import {
  type Knob,
  type Scenario,
  scenario as scenarioSchema,
  type Variant,
} from '../src/engine/scenario/schema/scenario';
import { type Command, canonicalJson, type MessageName } from '../src/engine/sim';
import { capitalize, formatDuration } from '../src/engine/text';
import { loadProtocol } from '../src/protocols/load-protocol';
import { button, getByPart, openLesson, revealFigure } from './support/actions';
import { expect, test } from './support/fixtures';
import { hasPuzzles, lessonSlugs, sampleSlugs } from './support/lesson-slugs';
import { linkTarget, nodeTarget, scrubTo } from './support/stage';

const VIEWPORTS = { desktop: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } };

const isSame = (a: Command | undefined, b: Command) => a && canonicalJson(a) === canonicalJson(b);

interface SolutionCommand extends TimedCommand {
  /** The last message before the solution's crash, by which the stage names a crash between two steps. */
  readonly lastSent: MessageName | undefined;
  /** When the message that the command acts on was sent. */
  readonly sentAt: number | undefined;
}

/** Returns the commands that a solution adds to the start, with the times at which they apply. */
async function listCommands(
  scenario: Scenario,
  { start }: Challenge,
  solution: Variant,
): Promise<SolutionCommand[]> {
  const added = (solution.script ?? []).slice(start?.script?.length ?? 0);
  if (added.length === 0) return [];
  const { commands = [], trace } = runToEnd(scenario, await loadProtocol(scenario.protocol), solution);
  const crashIndex = trace?.findIndex(({ type }) => type === 'crashed');
  const lastSent = trace?.slice(0, crashIndex).findLast((entry) => entry.type === 'sent');
  const findSentAt = ({ from, to, kind, nth }: Omit<MessageName, 'copy'>) =>
    trace?.find(
      (entry) =>
        entry.type === 'sent' &&
        entry.from === from &&
        entry.to === to &&
        entry.kind === kind &&
        entry.nth === nth,
    )?.at;
  return commands
    .filter((entry) => added.some(({ command }) => isSame(entry.command, command)))
    .map((entry) => ({
      ...entry,
      lastSent,
      sentAt: 'message' in entry.command ? findSentAt(entry.command.message) : undefined,
    }));
}

async function setKnob(card: Locator, { kind, label }: Knob, value: Scalar): Promise<void> {
  const find = (role: 'switch' | 'slider' | 'combobox') => card.getByRole(role, { name: label, exact: true });
  if (kind === 'switch') return find('switch').setChecked(value === true);
  if (!Array.isArray(kind)) return find('slider').fill(String(value));
  if ((await find('combobox').count()) > 0) return void (await find('combobox').selectOption(String(value)));
  await card.locator('label', { has: card.page().locator(`input[value="${value}"]`) }).click();
}

/** Applies a command on the stage, with its tool and the keyboard. */
async function applyOnStage(
  figure: Locator,
  scenario: Scenario,
  { command, lastSent, sentAt = 0 }: SolutionCommand,
): Promise<void> {
  const pick = async (tool: string, target: Locator, item?: RegExp) => {
    await button(figure, tool).click();
    const hasMenu = (await target.getAttribute('aria-haspopup')) !== null;
    await target.press('Enter');
    if (hasMenu)
      await figure
        .getByRole('menuitem', item && { name: item })
        .first()
        .click();
  };
  if (command.verb === 'heal') return button(figure, 'Repair the partition').first().press('Enter');
  if (command.verb === 'crash' && command.afterEffect !== undefined && lastSent) {
    const item = new RegExp(`^sends .*${lastSent.kind}.* to ${formatNode(scenario, lastSent.to)}$`);
    return pick('Crash', nodeTarget(figure, command.node), item);
  }
  if (command.verb === 'crash' || command.verb === 'restart')
    return pick('Crash', nodeTarget(figure, command.node));
  if ('message' in command) {
    const { from, to } = command.message;
    // A short flight may lie between two positions of the scrubber. Then the message is listed with its time.
    const time = `(, sent at ${formatDuration(sentAt).replace(/\s/, '\\s')})?`;
    const item = new RegExp(`^${capitalize(command.verb)} .* to ${formatNode(scenario, to)}${time}$`);
    return pick(capitalize(command.verb), linkTarget(figure, from, to), item);
  }
  const links = 'links' in command ? command.links : [];
  const [first] = links;
  if (!first) throw new Error(`This test has no tool for ${command.verb}.`);
  // A solution changes one link, or all links of one node.
  const ends = [first.from, first.to];
  const [hub, other] = ends.filter((id) => links.every(({ from, to }) => from === id || to === id));
  const target = hub && !other ? nodeTarget(figure, hub) : linkTarget(figure, first.from, first.to);
  if (command.verb === 'cut' && links.length === 1)
    return pick('Partition', target, new RegExp(`^Cut only from ${formatNode(scenario, first.from)} `));
  await pick(command.verb === 'cut' ? 'Partition' : 'Delay', target);
}

async function applyCommand(
  { card, figure }: Record<'card' | 'figure', Locator>,
  scenario: Scenario,
  actions: Scenario['actions'],
  step: SolutionCommand,
): Promise<void> {
  const { at, command } = step;
  const action = actions.find((other) => isSame(other.command, command));
  const isFollowUp = actions.flatMap(getActionCommands).some((other) => isSame(other.command, command));
  if (!action && isFollowUp) return;
  await scrubTo(figure, at);
  await (action ? button(card, action.label).click() : applyOnStage(figure, scenario, step));
}

for (const slug of lessonSlugs.filter((other) => !hasPuzzles(other))) {
  for (const [size, viewport] of Object.entries(VIEWPORTS)) {
    // The controls are the same at both sizes, and harder to reach on a phone.
    if (size === 'desktop' && !sampleSlugs.includes(slug)) continue;
    test(`lesson ${slug}: the challenge can be solved on a ${size}`, async ({ page }) => {
      const scenario = scenarioSchema.parse((await import(`../lessons/${slug}/scenario.ts`)).default);
      const challenge = challengeSchema.parse((await import(`../lessons/${slug}/lesson.ts`)).challenge);
      const { allowed, start, solution, target } = challenge;
      const actions = scenario.actions.filter(({ id }) => allowed.actions?.includes(id));
      await page.setViewportSize(viewport);
      await openLesson(page, slug);
      const card = getByPart(page, 'challenge');
      const figure = await revealFigure(card);
      const banner = card.getByText('Challenge solved');

      for (const variant of 'outcomes' in target ? solution : solution.slice(0, 1)) {
        await expect(banner).toBeHidden();
        await button(card, 'New run').click();
        for (const knob of scenario.knobs) {
          const value = getInitialKnobValue(knob, variant.knobs);
          if (value !== getInitialKnobValue(knob, start?.knobs)) await setKnob(card, knob, value);
        }
        for (const command of await listCommands(scenario, challenge, variant))
          await applyCommand({ card, figure }, scenario, actions, command);
        await button(card, 'Run to the end').click();
      }
      await expect(banner).toBeVisible();
      await expect(card).toContainText(challenge.explanation);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
    });
  }
}
