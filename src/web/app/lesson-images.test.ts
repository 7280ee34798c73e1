import { expect, test } from 'vitest';
import { renderLessonImages } from './lesson-images';

const stripTags = (svg = '') => svg.replaceAll(/<[^>]+>/g, ' ');

test('renders an image of each story step', async () => {
  const images = await renderLessonImages('neither');
  expect(images.map(({ name }) => name)).toEqual(['step-1.svg', 'step-2.svg', 'step-3.svg', 'step-4.svg']);
  const [askedStep, chargedStep, , lastStep] = images.map(({ svg }) => stripTags(svg));
  expect(askedStep).toContain('$0 charged');
  expect(chargedStep).toContain('$10 charged');
  expect(chargedStep).not.toContain('no answer');
  expect(lastStep).toContain('no answer');
});

test('draws the scene of a lesson on the stage', async () => {
  const lastImage = stripTags((await renderLessonImages('cap')).at(-1)?.svg);
  expect(lastImage).toContain('had $100');
  expect(lastImage).not.toMatch(/\bcas\b/);
});

test('throws for an unknown lesson', async () => {
  await expect(renderLessonImages('nowhere')).rejects.toThrow('There is no lesson called nowhere.');
});
