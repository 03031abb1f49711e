/** Finds the roomiest form of a table of versions in which its cells fit, before the browser paints it. */
import { useLayoutEffect, useRef, useState } from 'react';
import { useBox } from '../ui/use-box.ts';
import { type Column, linesOf, widthOf } from './vector-columns.ts';

/**
 * From the roomiest: captions stand `beside` the rows, or `below` them. A `tight` form wraps the rows' text,
 * `compact` keeps only their letters, and `small` gives up large type. The last form wraps the columns.
 */
export type TableForm =
  | 'beside'
  | 'beside tight'
  | 'below'
  | 'below tight'
  | 'compact'
  | 'compact small';

const FORMS: Readonly<Record<'large' | 'plain', readonly TableForm[]>> = {
  large: ['beside', 'beside tight', 'below tight', 'compact', 'compact small'],
  plain: ['below', 'below tight', 'compact'],
};

/** @param content changes when the rows do, whose text may then leave more room */
export function useTableFit(columns: readonly Column[], isLarge: boolean, content: string) {
  const [{ width }, tableRef] = useBox();
  /** An empty element as wide as the cells may be, in their font size. */
  const roomRef = useRef<HTMLSpanElement>(null);
  const forms = FORMS[isLarge ? 'large' : 'plain'];
  const neededEm = widthOf(columns);
  const subject = `${width} ${neededEm} ${content}`;
  const [fit, setFit] = useState({ subject, index: 0, roomEm: Infinity });
  const { index, roomEm } = fit.subject === subject ? fit : { index: 0, roomEm: Infinity };
  const isLast = index >= forms.length - 1;
  useLayoutEffect(() => {
    const room = roomRef.current;
    if (room === null || width === 0 || roomEm < Infinity) return;
    const measuredEm = room.clientWidth / Number.parseFloat(getComputedStyle(room).fontSize);
    if (measuredEm >= neededEm) return;
    setFit(isLast ? { subject, index, roomEm: measuredEm } : { subject, index: index + 1, roomEm });
  }, [subject, index, roomEm, isLast, width, neededEm]);
  const lines = linesOf(columns, roomEm);
  return {
    tableRef,
    roomRef,
    form: forms[index] ?? 'compact',
    lines: lines.length > 0 ? lines : [[]],
  };
}
