/** A QR code, dark on white in both themes, since some cameras read no other. */
import { useMemo } from 'react';
import { encode } from 'uqr';
import styles from './Invitation.module.css';

export function QrCode({ text }: { readonly text: string }) {
  const { size, path } = useMemo(() => {
    // The lowest error correction gives the largest squares.
    const code = encode(text, { ecc: 'L', boostEcc: true, border: 3 });
    const squares = code.data.flatMap((row, y) =>
      row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
    );
    return { size: code.size, path: squares.join('') };
  }, [text]);
  return (
    <svg
      className={styles['qr']}
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="QR code of the invitation"
    >
      <rect width={size} height={size} rx={1} fill="white" />
      <path d={path} fill="black" shapeRendering="crispEdges" />
    </svg>
  );
}
