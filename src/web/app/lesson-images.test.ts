import { expect, test } from 'vitest';
import { renderLessonImages } from './lesson-images';

const stripTags = (svg = '') => svg.replaceAll(/<[^>]+>/g, ' ');

test('renders an image of each story step', async () => {
  const images = await renderLessonImages('latency-is-zero');
  expect(images.map(({ name }) => name)).toEqual(['step-1.svg', 'step-2.svg', 'step-3.svg', 'step-4.svg']);
  const [firstStep, , , lastStep] = images.map(({ svg }) => stripTags(svg));
  expect(firstStep).toContain('London server');
  expect(firstStep).not.toMatch(/\b60\sms/);
  expect(lastStep).toMatch(/\b60\sms/);
});

test('renders none for a lesson without a story', async () => {
  expect(await renderLessonImages('neither')).toEqual([]);
});

test('throws for an unknown lesson', async () => {
  await expect(renderLessonImages('nowhere')).rejects.toThrow('There is no lesson called nowhere.');
});
