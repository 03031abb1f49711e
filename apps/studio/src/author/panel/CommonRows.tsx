/** The rows that end the form of every node: *If it fails* and *More*. */
import type { ReactNode } from 'react';
import { Fold } from './parts.tsx';

interface RowProps {
  readonly card: { readonly id: string };
}

export const FailsRow = (_: RowProps) => (
  <Fold row="fails" title="If it fails" summary="The run fails">
    {null}
  </Fold>
);

interface MoreRowProps extends RowProps {
  readonly summary?: string | undefined;
  /** Settings of this kind of block. They come first. */
  readonly children?: ReactNode;
}

export const MoreRow = ({ summary = 'Time limit, repeat, shield', children }: MoreRowProps) => (
  <Fold row="more" title="More" summary={summary}>
    {children}
  </Fold>
);
