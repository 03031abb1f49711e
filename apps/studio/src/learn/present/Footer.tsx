/** The presenter's last line, which says what happens next. */
import { type ReactNode, useEffect } from 'react';
import { announce } from '../../class/announce.ts';

interface FooterProps {
  readonly sentence: string;
  readonly children?: ReactNode;
}

export function Footer({ sentence, children }: FooterProps) {
  useEffect(() => announce(sentence), [sentence]);
  return (
    <footer>
      <strong>Simulation</strong> <p className="ellipsis">{sentence}</p> {children}
    </footer>
  );
}
