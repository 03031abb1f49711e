/** Offers a text as a download. */

/** Some browsers read the data only after the user has chosen a folder. */
const KEEP_URL_MS = 60_000;

export function saveFile(name: string, text: string, type: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_URL_MS);
}
