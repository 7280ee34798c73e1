import type { Context, Role } from '#/sim';
import type { BackoffKind } from '../policies/retry';

export interface Charge {
  /** The ID of the client's operation. Retries reuse it. */
  readonly call: string;
  readonly amount: number;
}

export interface RpcMessages {
  charge: Charge;
  receipt: { readonly call: string; readonly charged: number };
  error: { readonly call: string; readonly code: 'declined' | 'internal error' };
}

export interface RpcParams {
  readonly timeoutUs: number;
  readonly retries: number;
  readonly backOff: BackoffKind;
  readonly retryPauseUs: number;
  readonly retryCapUs: number;
  readonly workUs: number;
  /** With `either`, the simulator chooses, so the model checker explores both. */
  readonly account: 'open' | 'empty' | 'either';
  readonly receipts: 'work' | 'fail' | 'either';
}

export interface RpcDisk {
  ledger: readonly Charge[];
  /** The IDs of declined calls. */
  declined: readonly string[];
}

export type RpcContext = Context<RpcMessages, RpcParams, RpcDisk>;
export type RpcRole<State> = Role<State, RpcMessages, RpcParams, RpcDisk>;
