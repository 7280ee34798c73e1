/** The scenario and the questions of `neither`, as a lesson that opens with a story. */

import { ask, defineStory, ms, option, step } from '#/course/author';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { lessonData } from '#/course/schema/lesson';

const charges = (length: number) => [{ node: 'payment', list: 'ledger', length }];

export const storyLesson = lessonData.parse({
  ...neitherLesson,
  story: defineStory({}, [
    step('Sent', { type: 'sent', kind: 'charge' }, { afterUs: 28 * ms, asks: 'Charged?' }).caption(
      'It asks.',
    ),
    step('Charged', { type: 'persisted', key: 'ledger' }, { answers: true }).caption('It takes $10.'),
    step('Lost', { type: 'dropped', kind: 'receipt' }).caption('The receipt is lost.'),
    step('Timeout', { type: 'completed' }).caption('The browser gives up.'),
  ]),
  prediction: ask.predict(
    'story-bet',
    'A lost reply',
    {},
    {
      question: 'How many times is the card charged?',
      section: 'Silence',
      hints: ['Follow the request.'],
      reason: 'Silence proves nothing.',
      options: [
        option('none', 'Not at all', charges(0))
          .because('The request arrived.')
          .neverRight('No request is lost here.'),
        option('once', 'Once', charges(1)).because('Only the reply was lost.'),
      ],
    },
  ),
  tasks: [
    { text: 'Watch the story.' },
    { text: 'Retry.', answer: 'It charges twice.', knobs: { retries: 1 } },
  ],
});
