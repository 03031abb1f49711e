/**
 * Sets the document title to `title`, followed by the product name.
 */
import { useEffect } from 'react';

export function usePageTitle(title?: string): void {
  useEffect(() => {
    document.title = title === undefined ? 'Stormglass' : `${title} · Stormglass`;
  }, [title]);
}
