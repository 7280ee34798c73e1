import fc from 'fast-check';
import { expect, it } from 'vitest';
import { FREE, findBottomComponents, Graph } from './graph';

it('finds exactly the sets of states that reach each other and nothing else', () => {
  const [start, end] = [1, 9];
  const edge = fc.tuple(fc.integer({ min: start, max: end - 1 }), fc.nat(end - 1));
  const property = fc.property(fc.array(edge, { maxLength: 18, size: 'max' }), (edges) => {
    const graph = new Graph();
    for (const [source, target] of edges) graph.addEdge(source, target, FREE);
    const reach = (root: number) => {
      const reached = new Set([root]);
      for (const state of reached)
        for (const [source, target] of edges) if (source === state) reached.add(target);
      return [...reached].sort();
    };
    const expected = Array.from({ length: end - start }, (_, i) => start + i)
      .filter((state) => reach(state).every((other) => reach(other).includes(state)))
      .map((state) => reach(state).join());
    const found = findBottomComponents(graph, start, end).map((states) => states.sort().join());
    expect(found.sort()).toEqual([...new Set(expected)].sort());
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});
