/** Lesson 01 as its folder exports it: the fixture of this room's tests. */

import { lessonData } from '#/course/schema/lesson';

const files = import.meta.glob<Record<string, unknown>>('/lessons/01-neither/*.ts', { eager: true });
const file = (name: string) => files[`/lessons/01-neither/${name}.ts`];

export const lesson01 = lessonData.parse({ ...file('lesson'), scenario: file('scenario')?.default });
