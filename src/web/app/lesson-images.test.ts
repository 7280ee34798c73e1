import { expect, test } from 'vitest';
import { renderLessonImages } from './lesson-images';

const stripTags = (svg = '') => svg.replaceAll(/<[^>]+>/g, ' ');

test('renders an image of each story step', async () => {
  const images = await renderLessonImages('neither');
  expect(images.map(({ name }) => name)).toEqual(['step-1.svg', 'step-2.svg', 'step-3.svg', 'step-4.svg']);
  const [, chargedStep, receiptLostStep] = images.map(({ svg }) => stripTags(svg));
  expect(chargedStep).toContain('1 charge');
  expect(chargedStep).not.toContain('receipt lost');
  expect(receiptLostStep).toContain('receipt lost');
});

test('draws the scene of a lesson on the stage', async () => {
  const lastImage = stripTags((await renderLessonImages('cap')).at(-1)?.svg);
  expect(lastImage).toContain('My copy said $100');
  expect(lastImage).not.toMatch(/\bcas\b/);
});

test('includes the load chart of a lesson about load', async () => {
  const lastImage = (await renderLessonImages('cascading')).at(-1);
  expect(lastImage?.svg).toContain('data-series="answered"');
});

test('throws for an unknown lesson', async () => {
  await expect(renderLessonImages('nowhere')).rejects.toThrow('There is no lesson called nowhere.');
});
