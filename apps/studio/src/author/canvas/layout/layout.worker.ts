/**
 * Runs the layout in a Web Worker, so that a large DAG does not block the page.
 */
import { type LayoutRequest, tidyLayout } from './tidy-layout.ts';

addEventListener('message', ({ data }: MessageEvent<LayoutRequest>) => {
  postMessage(tidyLayout(data));
});
