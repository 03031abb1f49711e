/** Measures the editor's controls in view, nodes aside, and its canvas's share of the window. */
import type { Page } from '@playwright/test';

const CONTROLS =
  'a[href], button, input, select, textarea, summary, [role=button], [role=tab], [role=option]';

export const measureEditor = (page: Page) =>
  page.evaluate((selector) => {
    const controls = [...document.querySelectorAll(selector)].filter((control) => {
      const { x, y, width, height } = control.getBoundingClientRect();
      const isInView = control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      return width > 1 && isInView && control.closest('.react-flow__node') === null;
    });
    // The user's functions are data, so four of them count, however many are listed.
    const listed = controls.filter((control) => control.closest('[data-testid^="library-item-"]'));
    const canvas = document.querySelector('[data-canvas]')?.getBoundingClientRect();
    return {
      controls: controls.length - listed.length + 4,
      canvasShare: ((canvas?.width ?? 0) * (canvas?.height ?? 0)) / (innerWidth * innerHeight),
    };
  }, CONTROLS);
