/** Saves the open lesson as one HTML file, made of the parts that this page has loaded. */
import { type Lesson, packLesson } from '@stormglass/lessons';
import { saveFile } from '../../base/ui/save-file.ts';
import { enginePath, engineSource } from './engine/engine-source.ts';
import { digestOfLesson } from './state/library.ts';
import { showNotice } from './state/notice.ts';
import { readAsset } from './page-parts.ts';

export async function saveLesson(lesson: Lesson): Promise<void> {
  try {
    const delivered = { digest: digestOfLesson(lesson), parsed: lesson };
    const html = await packLesson({ lessons: [delivered] }, document.head.innerHTML, (path) =>
      path === enginePath ? engineSource : readAsset(path),
    );
    saveFile(`${lesson.id}.html`, html, 'text/html');
  } catch {
    showNotice('This browser has not kept all parts of the page. Connect, reload and save again.');
  }
}
