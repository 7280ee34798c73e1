import { expect, it } from 'vitest';
import * as broken from './broken';
import * as fixed from './fixed';

const pizza = { value: 'pizza', version: 1, vector: { a: 1 } };
const sushi = { value: 'sushi', version: 1, vector: { b: 1 } };
const tacos = { value: 'tacos', version: 2, vector: { a: 1, b: 1, c: 1 } };

it('only the broken version drops one of two concurrent changes', () => {
  expect(broken.merge(pizza, sushi)).toBe(pizza);
  expect(broken.merge(sushi, pizza)).toBe(sushi);
  expect(fixed.merge([pizza], sushi)).toEqual([pizza, sushi]);
  expect(fixed.merge([sushi], pizza)).toEqual([sushi, pizza]);
});

it('the fixed version loses a change if two clients share the counter of their server', () => {
  const fromFirstClient = { value: 'pizza', vector: { server: 1 } };
  const fromSecondClient = { value: 'sushi', vector: { server: 2 } };
  expect(fixed.merge([fromFirstClient], fromSecondClient)).toEqual([fromSecondClient]);
});

it('the fixed version ignores old and repeated versions', () => {
  expect(fixed.merge([tacos], pizza)).toEqual([tacos]);
  expect(fixed.merge([pizza, sushi], { ...sushi })).toEqual([pizza, sushi]);
});

it('the fixed version replaces only the siblings that a change dominates', () => {
  const pasta: fixed.Doc = { value: 'pasta', vector: { a: 2 } };
  expect(fixed.merge([pizza, sushi], pasta)).toEqual([sushi, pasta]);
  expect(fixed.merge([pizza, sushi], tacos)).toEqual([tacos]);
});
