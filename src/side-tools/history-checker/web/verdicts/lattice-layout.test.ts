import { describe, expect, it } from 'vitest';
import { modelNames } from '#/engine/checkers';
import { edges, findStrongest, modelsInReadingOrder, type Position, positions } from './lattice-layout';

describe('the lattice layout', () => {
  it('has every model once, with stronger models above weaker ones', () => {
    expect([...modelsInReadingOrder].sort()).toEqual([...modelNames].sort());
    for (const [stronger, weaker] of edges)
      expect(positions[weaker].y).toBeGreaterThan(positions[stronger].y);
  });
  it('gives each model its own position', () => {
    expect(new Set(modelNames.map((model) => `${positions[model].x} ${positions[model].y}`)).size).toBe(
      modelNames.length,
    );
  });
  it.each(edges)('passes behind no other model from %s to %s', (stronger, weaker) => {
    const [from, to] = [positions[stronger], positions[weaker]];
    const points = Array.from({ length: 21 }, (_, step) => ({
      x: from.x + ((to.x - from.x) * step) / 20,
      y: from.y + ((to.y - from.y) * step) / 20,
    }));
    // A button is at least one column wide, and fills most of its row.
    const isOnEdge = ({ x, y }: Position) =>
      points.some((point) => Math.abs(point.x - x) < 0.5 && Math.abs(point.y - y) < 0.4);
    expect(modelNames.filter((model) => isOnEdge(positions[model])).sort()).toEqual(
      [stronger, weaker].sort(),
    );
  });
});

describe('findStrongest', () => {
  it('returns the models that no other given model implies', () => {
    expect(findStrongest(['linearizable', 'sequential', 'pram'])).toEqual(['linearizable']);
    expect(findStrongest(['causal', 'causal-convergence', 'weak-causal'])).toEqual([
      'causal',
      'causal-convergence',
    ]);
    expect(findStrongest([])).toEqual([]);
  });
});
