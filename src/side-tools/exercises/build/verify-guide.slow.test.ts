import { expect, it } from 'vitest';
import { run } from '#/course/author';
import { picture } from '#/course/author/pictures';
import { formatPictures } from '#/course/node/golden/picture-golden';
import { loadProtocol } from '#/protocols/load-protocol';
import scenario from '#/protocols/raft/scenarios/raft-three';
import { verifyAllGuides, verifyGuide } from './verify-guide';

const createPicture = (extraScenario: string, status: 'ok' | 'violated') =>
  picture.logs({
    extraScenario,
    variant: {},
    verdict: () => ['The logs agree.'],
    caption: 'Three logs.',
    checks: [{ expect: [run.hasStatus(status)] }],
  });

it('fails a wrong caption, an unknown scenario, an unused picture and another component', async () => {
  const pictures = {
    right: createPicture('raft-three', 'ok'),
    wrong: createPicture('raft-three', 'violated'),
    unused: createPicture('nowhere', 'ok'),
  };
  const usages = [
    ...['right', 'wrong'].map((name) => ({ component: 'Picture', attributes: { name }, line: 1 })),
    { component: 'Quiz', attributes: {}, line: 2 },
  ];
  const guide = {
    slug: 'a-log',
    file: 'guide.mdx',
    pictures,
    scenarios: new Map([['raft-three', scenario]]),
  };
  expect(verifyGuide('a', guide, usages, null, await loadProtocol('raft'))).toMatchObject([
    { id: 'guide.mdx', verdict: 'failed', detail: expect.stringMatching(/<Quiz>.*"unused"/s) },
    { id: 'a-log/right', verdict: 'passed', picture: { kind: 'logs' } },
    { id: 'a-log/wrong', verdict: 'failed' },
    { id: 'a-log/unused', verdict: 'failed', detail: 'The Lab has no scenario called nowhere.' },
  ]);
});

it('passes every guide, whose captions and verdicts are as pinned', async () => {
  const verdicts = await verifyAllGuides();
  expect(verdicts.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
  await expect(formatPictures(verdicts)).toMatchFileSnapshot('../content/pictures.txt');
});
