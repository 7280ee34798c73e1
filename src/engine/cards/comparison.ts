/** What an If card and a fact about an item have in common: one operator, with its right side. */

export const OPERATORS = ['is', 'isNot', 'isBelow', 'isAbove'] as const;
export type Operator = (typeof OPERATORS)[number];

export type Comparison<Side> = { readonly [Key in Operator]?: Side | undefined };

export const getOperator = (comparison: Comparison<unknown>) =>
  OPERATORS.find((operator) => comparison[operator] !== undefined) as Operator;

export const getSide = <Side>({ is, isNot, isBelow, isAbove }: Comparison<Side>) =>
  (is ?? isNot ?? isBelow ?? isAbove) as Side;

/** Whether it asks for less or more, which only numbers can be. */
export const isNumeric = ({ isBelow, isAbove }: Comparison<unknown>): boolean =>
  (isBelow ?? isAbove) !== undefined;
