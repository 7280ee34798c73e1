import { expect, it } from 'vitest';
import type { Tone } from '#/engine/contracts';
import { getMessageText } from '#/engine/contracts/labels';
import { formatNode, getLabels } from '#/engine/presentation/labels';
import { getScene } from '#/engine/presentation/scenes';
import { runToEnd } from '#/engine/runs/finished-run';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { computePicture } from '../pictures/compute-picture';
import type { PictureDefinition } from '../pictures/definition';
import { lessons } from '../results/lesson-results.fixture';
import { listPuzzleSystems, loadArticlePuzzles } from '../results/puzzle-runs.fixture';
import { ScenarioRunner } from '../verify/scenario-runner';

const pictures = import.meta.glob<Record<string, PictureDefinition>>('/lessons/*/pictures.ts');

/** Finds the messages on the lanes of a picture's frames, wherever its kind keeps them. */
function findMessages(drawing: unknown): { readonly text: string; readonly tone: Tone }[] {
  if (typeof drawing !== 'object' || drawing === null) return [];
  return 'fate' in drawing ? [drawing as never] : Object.values(drawing).flatMap(findMessages);
}

// The timeline draws the stage's own tokens.
it.each(sample(lessons, 3))(
  'a message has one colour on the stages and in the pictures of %s',
  async (slug, own) => {
    const module = await loadProtocol(own.protocol);
    // A stream has no single messages.
    const puzzles = (await loadArticlePuzzles(slug)).filter(
      (loaded) => loaded.module === module && !module.meter,
    );
    const onStage = new Map<string, Set<string>>();
    const byText = new Map<string, Set<string>>();
    const add = (map: typeof byText, key: string, tone: string) =>
      map.set(key, new Set(map.get(key)).add(tone));
    for (const { scenario, variant } of [
      ...(module.meter ? [] : [{ scenario: own, variant: {} }]),
      ...listPuzzleSystems(puzzles),
    ]) {
      const run = runToEnd({ ...scenario, runLength: 'fixed' }, module, variant);
      const [scene, labels] = [getScene(scenario, module), getLabels(scenario, module)];
      const context = {
        params: run.view.params,
        getName: (id: string) => formatNode(scenario, id),
        history: run,
      };
      for (const sent of run.trace.filter((entry) => entry.type === 'sent')) {
        const token = scene.drawMessage(sent, context);
        if (!token) continue;
        const { text = '', tone = 'plain' } = token;
        // A prop without a label has its natural colours.
        if (text) add(onStage, `“${text}” from ${sent.from}: ${JSON.stringify(sent.body)}`, tone);
        for (const name of [text, getMessageText(labels, sent, context)]) add(byText, name, tone);
      }
    }
    const runner = new ScenarioRunner(own, module);
    const inPictures = Object.values((await pictures[`/lessons/${slug}/pictures.ts`]?.()) ?? {})
      .filter(
        ({ kind, extraScenario }) =>
          ['timeline', 'two-worlds'].includes(kind) && !extraScenario && !module.meter,
      )
      .flatMap((definition) => findMessages(computePicture(definition, runner).picture.frames));
    const mismatches = [
      ...[...onStage].flatMap(([name, tones]) =>
        tones.size > 1 ? `${name} is ${[...tones].join(' and ')}` : [],
      ),
      ...inPictures
        // Red is the result's mark on a message.
        .filter(({ text, tone }) => text && tone !== 'harm' && byText.get(text)?.has(tone) === false)
        .map(({ text, tone }) => `“${text}” is ${tone} in a picture`),
    ];
    expect([...new Set(mismatches)]).toEqual([]);
  },
);
