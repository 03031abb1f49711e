/**
 * The names of invocations. Each try of a client is its own invocation, named after the first.
 */
import type { InvocationId } from '@stormglass/core';

const MARK = '~';

/** The first try has the name of the step; `number` counts from 1. */
export const tryOf = (invocation: InvocationId, number: number): InvocationId =>
  number === 1 ? invocation : `${invocation}${MARK}${number}`;

/** The step that a try belongs to. */
export const stepOfTry = (invocation: InvocationId): InvocationId => {
  const at = invocation.indexOf(MARK);
  return at === -1 ? invocation : invocation.slice(0, at);
};

/** The name of each invocation in the limited space begins with this. */
export const SPACE_RUN = 'space-';

export const isSpaceRun = (invocation: InvocationId | undefined): boolean =>
  invocation?.startsWith(SPACE_RUN) === true;

/** The name of each drawn flow, and of each of its invocations, begins with this. */
export const FLOW = 'flow-';

export const isFlowRun = (invocation: InvocationId | undefined): boolean =>
  invocation?.startsWith(FLOW) === true;

/** The name of each drawn transaction begins with this. */
export const TRANSACTION = 'txn-';

export const isTransaction = (invocation: InvocationId | undefined): boolean =>
  invocation?.startsWith(TRANSACTION) === true;

/** The name of each drawn order begins with this. */
export const ORDER = 'order-';

export const isOrder = (invocation: InvocationId): boolean => invocation.startsWith(ORDER);

/** The orders that meet a conflict only after their payment. */
export const LATE_ORDER = `${ORDER}late-`;
