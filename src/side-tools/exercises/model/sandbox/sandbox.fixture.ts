import { expect } from 'vitest';
import { host } from '../exercises.fixture';
import { compile } from './compile';
import type { Input, SandboxEffect } from './effects';
import { Sandbox } from './sandbox';

const ENVIRONMENT = '[5000,5000,7]';
export const BOOT: Input = [
  'boot',
  { id: 'a', peers: ['b'], neighbours: ['b'], disk: {}, incarnation: 0, outputs: [], hasTransactions: true },
];

export const step = (sandbox: Sandbox, input: Input) =>
  sandbox.step(ENVIRONMENT, JSON.stringify(input)).effects;

/** Boots a program, and checks that it does the same after a reset as in a new instance. */
export async function boot(source: string, ...inputs: Input[]): Promise<readonly SandboxEffect[]> {
  const sandbox = await Sandbox.create(host, compile(source));
  const run = () => [BOOT, ...inputs].flatMap((input) => step(sandbox, input));
  const effects = run();
  sandbox.reset();
  expect(run()).toEqual(effects);
  return effects;
}

export const evaluate = async (expression: string) => (await boot(`console.log(${expression})`))[0]?.[1];
