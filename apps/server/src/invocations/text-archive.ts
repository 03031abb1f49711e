/**
 * Keeps many similar texts that are seldom read, compressed in blocks. The session tokens of ended
 * invocations have kilobytes each, and would otherwise take most of the server's heap.
 */
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** Characters; compressing so many takes about a millisecond. */
const BLOCK_LENGTH = 128 * 1024;
const ARCHIVED_LENGTH_MIN = 256;
const FAST = { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } };

interface Block {
  content: string | Uint8Array;
}

/** A block goes when nobody refers to any of its texts any more. */
export interface ArchivedText {
  readonly block: Block;
  readonly start: number;
  readonly end: number;
}

export class TextArchive {
  #open = { content: '' };
  /** A list of invocations reads neighbouring texts. */
  #lastRead: { readonly block: Block; readonly text: string } | undefined;

  /** `undefined` for a text that is too short to gain anything, or too long for one turn. */
  add(text: string): ArchivedText | undefined {
    if (text.length < ARCHIVED_LENGTH_MIN || text.length > BLOCK_LENGTH) return undefined;
    const block: Block = this.#open;
    const start = this.#open.content.length;
    const end = start + text.length;
    this.#open.content += text;
    if (end >= BLOCK_LENGTH) {
      // A copy: the result may be a view of a much larger buffer.
      block.content = new Uint8Array(brotliCompressSync(block.content, FAST));
      this.#open = { content: '' };
    }
    return { block, start, end };
  }

  read({ block, start, end }: ArchivedText): string {
    if (typeof block.content === 'string') return block.content.slice(start, end);
    if (this.#lastRead?.block !== block) {
      this.#lastRead = { block, text: brotliDecompressSync(block.content).toString() };
    }
    return this.#lastRead.text.slice(start, end);
  }
}
