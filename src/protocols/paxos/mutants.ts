/** Paxos got wrong on purpose, each in a way that people believe in: one rule of the paper, left out or misread. */

import type { Context } from '#/sim';
import type { Mutant } from '../module';

export const mutants = {
  'writes-without-asking': {
    belief: 'The highest number wins, so a proposer that has it can write at once.',
    breaks: 'one value is chosen',
    under: [],
    hunt: { scenario: 'paxos-row', bounds: {} },
  },
  'keeps-its-own-value': {
    belief: 'Once a majority has promised, a proposer may write whatever it wants.',
    breaks: 'one value is chosen',
    under: [],
    hunt: { scenario: 'paxos-row', bounds: {} },
  },
  'promises-nothing': {
    belief: 'An acceptor only has to report what it has accepted. It need not refuse anything afterwards.',
    breaks: 'one value is chosen',
    under: ['delay', 'hold', 'release'],
    hunt: { scenario: 'paxos-row', bounds: {} },
  },
  'forgets-its-promise': {
    belief: 'Accepted values belong on the disk. A promise can stay in memory.',
    breaks: 'one value is chosen',
    under: ['delay', 'crash', 'restart'],
    hunt: { scenario: 'paxos-row', bounds: { redelivers: false, maxCrashes: 1 } },
  },
  'takes-any-value': {
    belief: 'If acceptors report different values, any of them will do.',
    breaks: 'one value is chosen',
    under: ['drop', 'delay'],
    hunt: { scenario: 'paxos-row', bounds: {} },
  },
  'counts-copies': {
    belief: 'Two promises are a majority of three, even if one acceptor sent both.',
    breaks: 'one value is chosen',
    under: ['duplicate'],
    hunt: { scenario: 'paxos-row', bounds: {} },
  },
  'adds-up-attempts': {
    belief: 'A value is chosen once a majority has accepted it, even if in different proposals.',
    breaks: 'only a chosen value is learned',
    under: ['drop', 'delay'],
    hunt: { scenario: 'paxos-row', bounds: {} },
  },
} as const satisfies Readonly<Record<string, Mutant>>;

export type MutantName = keyof typeof mutants;

export const is = (ctx: Context, name: MutantName): boolean => ctx.params.mutant === name;
