/** The picture of the moment at which somebody left a lesson, and what that moment says. */
import { folders } from 'virtual:lesson-folders';
import { useState } from 'react';
import type { LessonData } from '#/course/schema/lesson';
import { Figure } from '#/figure';
import { createPlayer, createTeller } from '#/lesson';
import type { ProtocolModule } from '#/protocols';
import { loadProtocol } from '#/scenario/protocol';
import type { Stopped } from './Returning';

/** `beats`: how many steps of its story somebody has seen. */
export async function loadStopped(slug: string, beats: number): Promise<Stopped | null> {
  const lesson = await folders[slug]?.();
  if (!lesson) return null;
  const { scenario, story } = lesson.data;
  const module = await loadProtocol(scenario.protocol);
  const beat = story.beats[beats - 1];
  return {
    says: beat ? `Step ${beats} of ${story.beats.length}: ${beat.caption}` : null,
    picture: <Moment key={`${slug} ${beats}`} data={lesson.data} module={module} beats={beats} />,
  };
}

interface Props {
  data: LessonData;
  module: ProtocolModule;
  beats: number;
}

function Moment({ data, module, beats }: Props) {
  const [player] = useState(() => {
    if (beats === 0) return createPlayer({ scenario: data.scenario, module });
    const made = createTeller(data, module);
    made.toBeat(beats - 1);
    return made;
  });
  return <Figure run={player} size="small" locked hide={['timebar']} />;
}
