import { describe, expect, it } from 'vitest';
import { catalog } from './exercises.fixture';
import { findUnknownNames } from './find-unknown-names';
import { getApiMembers, NODE_API } from './node-api';

const PATHS = NODE_API.map(({ path }) => path);
const find = (source: string) =>
  findUnknownNames(source, PATHS).map(({ line, message }) => `${line}: ${message}`);

describe('findUnknownNames', () => {
  it.each([
    ['nod.disk.sett(1)', '1: nod is not defined. Did you mean node?'],
    ['const x: number = 1;\nnode.disk\n  .sett("x", x)', '3: node.disk has no sett. Did you mean set?'],
    ['let count = 0; cuont++', '1: cuont is not defined. Did you mean count?'],
    ['await fetch("/pay")', '1: fetch is not defined.'],
    ['[].map(({ node }) => node.length); node.ids', '1: node has no ids. Did you mean id?'],
  ])('finds the mistake in %j', (source, expected) => {
    expect(find(source)).toEqual([expected]);
  });

  it.each([
    'node.peers.map((peer) => peer.length); node.id.slice(1); node["x"]',
    '{ var hoisted = 1 } hoisted; (function self() { self(arguments) })()',
    'interface Row { id: Missing } const row = {} as Row; outer: for (;;) break outer;',
    'class A { b = 1; c() { return new A() } } try {} catch ({ message }) { message }',
  ])('accepts %j', (source) => {
    expect(find(source)).toEqual([]);
  });

  it.each(catalog)('accepts the starter and the solution of $slug', ({ exercise, starter, right }) => {
    const paths = getApiMembers(exercise).map(({ path }) => path);
    for (const { source } of [starter, ...right.slice(0, 1)])
      expect(findUnknownNames(source, paths)).toEqual([]);
  });
});
