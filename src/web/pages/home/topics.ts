/** The parts of the course that the home page features. */

import { box, type Drawing, dot, label, path, tag } from '#/course/author/thumbnail';
import { getPosition, topicPaths } from '#/web/pages/course/learning-paths';

export const TOPIC_VIEW_BOX = '0 0 380 170';

/** A white card around `x`, with a name and room for a value below it. */
const card = (x: number, width: number, name: string): Drawing => [
  box(x - width / 2, 44, width, 70, 'plain', 'card'),
  label(x, 64, name),
];

const features: readonly { slug: string; title: string; description: string; drawing: Drawing }[] = [
  {
    slug: 'network-is-reliable',
    title: 'The eight fallacies',
    description: '“The network is reliable”, and other myths.',
    drawing: [
      path('M100 78H280'),
      card(68, 68, 'App'),
      dot(68, 92, 9, 'stored'),
      card(312, 68, 'Shop'),
      dot(312, 92, 9, 'stored'),
      tag(134, 78, 38, '#3', 'ok', 'solid'),
      tag(246, 78, 38, '#1', 'ok', 'solid'),
      path('M178 80q12 8 12 26', 'harm', 'dashed'),
      tag(190, 118, 38, '#2', 'harm', 'dashed'),
      label(190, 142, 'lost', 'harm'),
    ],
  },
  {
    slug: 'cap',
    title: 'Replication and CAP',
    description: 'One account, two cash machines, one cut link.',
    drawing: [
      path('M142 80H174M206 80H238'),
      card(90, 108, 'Berlin'),
      tag(90, 92, 84, '$40', 'stored'),
      card(290, 108, 'Paris'),
      tag(290, 92, 84, '$100', 'harm'),
      path('M196 32l-12 24 14 24-14 24 12 24', 'harm', 'thick'),
    ],
  },
  {
    slug: 'linearizability',
    title: 'Consistency models',
    description: 'Which surprises can you live with?',
    drawing: [
      path('M82 46H346M82 85H346M82 124H346'),
      label(50, 46, 'Alice'),
      label(50, 85, 'Bob'),
      label(50, 124, 'Cleo'),
      tag(156, 46, 124, 'writes 1', 'stored'),
      tag(206, 85, 92, 'reads 1', 'ok'),
      tag(302, 124, 76, 'reads 0', 'harm', 'solid'),
      path('M258 66V142', 'plain', 'dashed'),
    ],
  },
  {
    slug: 'clocks',
    title: 'Clocks',
    description: 'Which write came first, if the clocks disagree?',
    drawing: [
      dot(88, 72, 36, 'plain', 'card'),
      path('M88 46V72h17', 'plain', 'thick'),
      label(88, 130, '3:00'),
      dot(190, 72, 36, 'plain', 'card'),
      path('M195 46L190 72h17', 'plain', 'thick'),
      label(190, 130, '3:02'),
      dot(292, 72, 36, 'harm', 'card'),
      path('M269 59L292 72l17-2', 'harm', 'thick'),
      label(292, 130, '2:50', 'harm'),
    ],
  },
  {
    slug: 'cascading',
    title: 'Failure modes',
    description: 'Dead, slow or lying, and why it stays down.',
    drawing: [
      path('M110 80H270'),
      (
        [
          [76, 'Web', 16, 'ok', 'fine'],
          [190, 'Orders', 42, 'waiting', 'waiting'],
          [304, 'Stock', 60, 'harm', 'down'],
        ] as const
      ).map(([x, name, load, tone, state]) => [
        card(x, 84, name),
        box(x - 30, 86, 60, 12, 'plain', 'tint'),
        box(x - 30, 86, load, 12, tone),
        label(x, 134, state, tone),
      ]),
    ],
  },
  {
    slug: 'raft',
    title: 'Raft and Paxos',
    description: 'Servers elect a leader. Crash it.',
    drawing: [
      path('M180 40L258 76M180 40L226 132', 'ok'),
      path('M180 40L102 76M180 40L134 132', 'plain', 'dashed'),
      (
        [
          [180, 40, 'stored', 'solid'],
          [258, 76, 'ok', 'solid'],
          [226, 132, 'ok', 'solid'],
          [134, 132, 'plain', 'card'],
          [102, 76, 'plain', 'card'],
        ] as const
      ).map(([x, y, tone, look], i) => [dot(x, y, 17, tone, look), label(x, y, `S${i + 1}`, tone, look)]),
      label(228, 30, 'leader', 'stored'),
      label(292, 132, '3 of 5 votes', 'ok'),
    ],
  },
];

/** Each topic leads to the part that has its lesson. A course without that lesson doesn't feature the topic. */
export const topics = features.flatMap((feature) =>
  topicPaths.filter((topic) => getPosition(topic, feature.slug) > 0).map((topic) => ({ ...feature, topic })),
);
