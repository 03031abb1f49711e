/** A QR code, dark on white in both themes, since some cameras read no other. */
import { useMemo } from 'react';
import { encode } from 'uqr';
import styles from './Invitation.module.css';

interface QrCodeProps {
  readonly text: string;
  readonly label?: string;
}

export function QrCode({ text, label = 'QR code of the invitation' }: QrCodeProps) {
  const { size, path } = useMemo(() => {
    // The lowest error correction gives the largest squares. ISO/IEC 18004 asks for a margin of four.
    const code = encode(text, { ecc: 'L', boostEcc: true, border: 4 });
    const squares = code.data.flatMap((row, y) =>
      row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
    );
    return { size: code.size, path: squares.join('') };
  }, [text]);
  return (
    <svg className={styles['qr']} viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label}>
      <rect width={size} height={size} rx={1} fill="white" />
      <path d={path} fill="black" shapeRendering="crispEdges" />
    </svg>
  );
}
