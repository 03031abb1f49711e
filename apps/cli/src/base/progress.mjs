// Shows how far a transfer has come: in one line on a terminal, and otherwise in a line for each tenth.

/** Less takes no time, and gets only its first line. */
const STEP_BYTES_MIN = 2 ** 20;

/** @param {number} bytes */
const sizeText = (bytes) =>
  bytes < 2 ** 20 ? `${Math.ceil(bytes / 2 ** 10)} KB` : `${(bytes / 2 ** 20).toFixed(1)} MB`;

export class Progress {
  #what;
  #totalBytes;
  #doneBytes = 0;
  #step = 0;

  /**
   * @param {string} what such as `Uploading model.joblib`
   * @param {number} totalBytes
   */
  constructor(what, totalBytes) {
    this.#what = what.replaceAll(/\p{Cc}/gu, '?');
    this.#totalBytes = totalBytes;
    this.#show();
  }

  /** @param {number} bytes negative if a file is sent again */
  add = (bytes) => {
    this.#doneBytes += bytes;
    const step = Math.floor(
      (this.#doneBytes / this.#totalBytes) * (process.stderr.isTTY ? 100 : 10),
    );
    if (step === this.#step || this.#totalBytes < STEP_BYTES_MIN) return;
    this.#step = step;
    this.#show();
  };

  end() {
    if (process.stderr.isTTY) process.stderr.write('\n');
  }

  #show() {
    const [done, total] = [this.#doneBytes, this.#totalBytes];
    const share = `${Math.floor((100 * done) / total)}% of ${sizeText(total)}`;
    const line = `${this.#what}: ${total < STEP_BYTES_MIN ? sizeText(total) : share}`;
    process.stderr.write(process.stderr.isTTY ? `\r\u001B[K${line}` : `${line}\n`);
  }
}
