import { definePuzzles, not, run, say, second, set } from '#/course/author';
import scenario, { withBuffer, withPictures } from './scenario';

const resizeAt = (seconds: number, kB: number) => ({
  at: seconds * second,
  command: set('pictureBytes', kB * 1000),
});

export default definePuzzles({
  kind: 'defend',
  id: 'size-the-buffer',
  title: 'Save the pizza and the pictures',
  rules:
    'Sam’s oven camera sends one picture per second through a <Term>buffer</Term>. In an overload, each takes 1.2 s to send: keep his view under 10 s old. In a burst, four take 2 s each: drop none. Choose the buffer’s size.',
  concept: 'Bufferbloat',
  hints: [
    'A new picture waits for all the others in the buffer. How many can the link send in 10 s?',
    'Four large pictures put the link 4 s behind the camera. How many pictures come in that time?',
  ],
  scenario: { ...scenario, stop: { atUs: 100 * second }, playbackUsPerSecond: 13 * second },
  choices: [
    {
      label: 'The buffer has room for',
      options: [2, 6, 12, 50].map((size) => ({
        id: String(size),
        label: `${size} pictures`,
        variant: withBuffer(size),
      })),
    },
  ],
  trials: [
    {
      title: 'Overload',
      outcomes: [
        {
          when: [not(run.counts('late', { atMost: 10 })), run.counts('burnt', 1)],
          text: 'Big buffer, video {late} s late: pizza burnt',
          status: 'violated',
          unit: '# s',
          reaction: { person: 'Sam', mood: 'annoyed', says: 'I was watching old pictures!' },
        },
        {
          when: [run.counts('burnt', 0)],
          text: 'Seen {late} s late: pizza saved',
          status: 'ok',
          reaction: { person: 'Sam', mood: 'pleased', says: 'Fewer pictures, but fresh enough.' },
        },
      ],
      failures: [
        say(
          'The pizza burnt. Sam saw it {late} s late, because its picture had to wait for all the older ones in the buffer.',
          run.counts('burnt', 1),
        ),
      ],
      success: 'Sam saw the pizza {late} s late, and saved it. The buffer dropped {missing} pictures.',
    },
    {
      title: 'Burst',
      variant: { ...withPictures(100), script: [resizeAt(20.5, 250), resizeAt(24.5, 100)] },
      outcomes: [
        {
          when: [run.counts('missing', { atLeast: 1 })],
          text: 'Buffer full: {missing} pictures lost',
          status: 'degraded',
          reaction: { person: 'Sam', mood: 'annoyed', says: 'My video has a gap!' },
        },
        {
          when: [run.counts('missing', 0), run.counts('burnt', 0)],
          text: 'Pizza saved, no picture lost',
          status: 'ok',
          reaction: { person: 'Sam', mood: 'pleased', says: 'The buffer held the whole burst.' },
        },
      ],
      failures: [
        say(
          'The buffer dropped {missing} pictures. With more room, they could have waited until the burst was over.',
          run.counts('missing', { atLeast: 1 }),
        ),
      ],
      success: 'No picture was dropped. The buffer held them until the link caught up.',
    },
  ],
  explanation:
    'The burst leaves about four pictures waiting, so room for six is enough. A lasting overload fills any buffer in the end, and then each place adds 1.2 s of delay. Make a buffer big enough for your bursts, and no bigger.',
});
