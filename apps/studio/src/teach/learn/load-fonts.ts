/** The studio's fonts, for screens that are no phones. */
import text from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url';
import { withBase } from '../../base/address/base-path.ts';

export function loadFonts(): void {
  // A phone on its side is wide too.
  if (!matchMedia('(width >= 50em) and (height >= 32em)').matches) return;
  for (const [family, path] of [
    ['Inter Variable', text],
    ['JetBrains Mono Variable', mono],
  ] as const)
    document.fonts.add(
      new FontFace(family, `url(${withBase(path)})`, { weight: '100 900', display: 'swap' }),
    );
}
