import { expect, it } from 'vitest';
import { listSystems } from './lab-index';

const protocols = { notes: { title: 'Notes' } };
const lessons = [{ slug: 'saving', term: 'Durability' }];

it('lists a lesson under its term, and another scenario only if it has one', () => {
  const scenarios = [
    { name: 'saving', protocol: 'notes' },
    { name: 'one-note', protocol: 'notes' },
    { name: 'many-notes', protocol: 'notes', term: 'Batching', folder: 'notes' },
  ];
  expect(listSystems({ protocols, scenarios }, lessons)).toEqual([
    { scenario: 'saving', term: 'Durability', protocol: 'notes' },
    { scenario: 'many-notes', term: 'Batching', protocol: 'notes', folder: 'notes' },
  ]);
});

it('rejects a lesson whose protocol is not registered', () => {
  const scenarios = [{ name: 'saving', protocol: 'memos' }];
  expect(() => listSystems({ protocols, scenarios }, lessons)).toThrow('memos of saving is not in');
});
