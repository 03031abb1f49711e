/** Leads from a block of a past run to the canvas, with that run shown and its input filled in. */
import { queryText } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { dagAddress } from '../../base/address/addresses.ts';
import { fillForm } from '../../base/run/again/fill-form.ts';
import buttons from '../../base/ui/Button.module.css';

interface EditBlockLinkProps {
  readonly run: InvocationStatus;
  /** It is the page's main action. */
  readonly isMain?: boolean;
  readonly children: ReactNode;
}

export const EditBlockLink = ({ run, isMain = false, children }: EditBlockLinkProps) => (
  <Link
    href={dagAddress(run.dag ?? '') + queryText({ run: run.invocation })}
    onClick={() => fillForm(run)}
    {...(isMain && {
      className: buttons['button'] ?? '',
      'data-variant': 'primary',
      'data-size': 'large',
    })}
  >
    {children}
  </Link>
);
