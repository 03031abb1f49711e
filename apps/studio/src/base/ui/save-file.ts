/** Offers a text or a blob as a download. */

/** Some browsers read the data only after the user has chosen a folder. */
const KEEP_URL_MS = 60_000;

export function saveFile(name: string, content: string | Blob, type: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_URL_MS);
}
