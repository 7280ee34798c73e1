import { describe, expect, it } from 'vitest';
import { modelNames } from '#/engine/checkers';
import { edges, findStrongest, modelsInReadingOrder, positions } from './lattice-layout';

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
  it('has no crossing edges', () => {
    const lines = edges.map(([a, b]) => [positions[a], positions[b]] as const);
    const getOrientation = (
      p: { x: number; y: number },
      q: { x: number; y: number },
      r: { x: number; y: number },
    ) => Math.sign((q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x));
    for (const [i, [a, b]] of lines.entries()) {
      for (const [c, d] of lines.slice(i + 1)) {
        if (a === c || a === d || b === c || b === d) continue;
        const isCrossing =
          getOrientation(a, b, c) * getOrientation(a, b, d) < 0 &&
          getOrientation(c, d, a) * getOrientation(c, d, b) < 0;
        expect(isCrossing).toBe(false);
      }
    }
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
