import { expect, it } from 'vitest';
import { type LessonData, lessonData } from '../schema/lesson';
import { provePage } from './page';
import { small } from './small.fixture';

const data: LessonData = lessonData.parse(small);
const [claim] = data.claims;
const judge = (component: string, attributes: Record<string, string> = {}) =>
  provePage([{ component, attributes, line: 7 }], data);

it.each([
  ['Hook', {}],
  ['Claims', {}],
  ['Claims', { only: `${claim?.id}, ${claim?.id}` }],
  ['Chip', { kind: 'receipt' }],
  ['Chip', { kind: 'dropped' }],
])('accepts <%s> with %j', (component, attributes) => {
  expect(judge(component, attributes).verdict).toBe('held');
});

it.each([
  ['Reconcile', {}, 'there is no <Reconcile>.'],
  ['constructor', {}, 'there is no <constructor>.'],
  ['Claims', { only: `${claim?.id}, another` }, '<Claims only="another"> names nothing.'],
  ['Twin', { name: 'retyr' }, '<Twin name="retyr"> names nothing.'],
  ['World', { name: 'calm' }, '<World name="calm"> names nothing.'],
  ['Twin', {}, '<Twin> has no name="…".'],
  ['Grid', { claim: `${claim?.id}` }, 'names nothing. There are: none.'],
  ['Chip', { kind: 'lost' }, '<Chip kind="lost"> names nothing.'],
])('rejects <%s> with %j, and says where', (component, attributes, said) => {
  const { verdict, detail } = judge(component, attributes);
  expect(verdict).toBe('failed');
  expect(detail).toContain('Line 7: ');
  expect(detail).toContain(said);
});
