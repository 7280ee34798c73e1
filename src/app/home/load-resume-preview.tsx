/** Renders a lesson's figure at the story step where the learner stopped. */
import { lessonLoaders } from 'virtual:lesson-loaders';
import { useState } from 'react';
import type { LessonData } from '#/course/schema/lesson';
import { Figure } from '#/figure';
import { createPlayer, createStoryPlayer } from '#/lesson';
import type { ProtocolModule } from '#/protocols';
import { loadProtocol } from '#/scenario/protocol';
import type { ResumePreview } from './ReturnVisit';

/** Returns null for an unknown lesson. `stepsSeen` is 0 before the story starts. */
export async function loadResumePreview(slug: string, stepsSeen: number): Promise<ResumePreview | null> {
  const lesson = await lessonLoaders[slug]?.();
  if (!lesson) return null;
  const { scenario, story } = lesson.data;
  const module = await loadProtocol(scenario.protocol);
  const step = story.steps[stepsSeen - 1];
  return {
    caption: step ? `Step ${stepsSeen} of ${story.steps.length}: ${step.caption}` : null,
    figure: (
      <PreviewFigure key={`${slug} ${stepsSeen}`} data={lesson.data} module={module} stepsSeen={stepsSeen} />
    ),
  };
}

interface Props {
  data: LessonData;
  module: ProtocolModule;
  stepsSeen: number;
}

function PreviewFigure({ data, module, stepsSeen }: Props) {
  const [player] = useState(() => {
    if (stepsSeen === 0) return createPlayer({ scenario: data.scenario, module });
    const player = createStoryPlayer(data, module);
    player.goToStoryStep(stepsSeen - 1);
    return player;
  });
  return <Figure run={player} size="small" locked hide={['playback']} />;
}
