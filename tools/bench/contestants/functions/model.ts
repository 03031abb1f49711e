/**
 * A synthetic image classifier in three stages: a perceptron over 14 × 14 patches, with seeded weights.
 * Stormglass gets each stage's text, so a stage may use nothing else of this file.
 */
import { createHash } from 'node:crypto';

/** The first is the bytes of a patch, and the last the number of classes. */
export const LAYER_WIDTHS = [768, 384, 384, 384, 100];

const seededBytes = (seed: string, outputLength: number): Buffer =>
  createHash('shake128', { outputLength }).update(seed).digest();

/** 256 × 256 pixels of three bytes. */
export const makeImage = (seed: number): Buffer => seededBytes(`image ${seed}`, 256 * 256 * 3);

/** The bytes of 32-bit floats, scaled so that activations keep their size from layer to layer. */
export function makeWeights(): Buffer {
  const count = LAYER_WIDTHS.reduce(
    (sum, width, at) => sum + width * (LAYER_WIDTHS[at + 1] ?? 0),
    0,
  );
  const weights = Float32Array.from(
    seededBytes('weights', count),
    (byte) => (byte - 127.5) / 1_200,
  );
  return Buffer.from(weights.buffer);
}

/** Samples the image down to 224 × 224 pixels, ordered in patches of 16 × 16. */
export function resize(image: Uint8Array): Uint8Array {
  const patches = new Uint8Array(224 * 224 * 3);
  for (let y = 0; y < 224; y += 1) {
    for (let x = 0; x < 224; x += 1) {
      const from = 3 * (256 * Math.floor((y * 256) / 224) + Math.floor((x * 256) / 224));
      const to = 3 * (256 * (14 * (y >> 4) + (x >> 4)) + 16 * (y % 16) + (x % 16));
      for (let colour = 0; colour < 3; colour += 1)
        patches[to + colour] = image[from + colour] ?? 0;
    }
  }
  return patches;
}

/** The score of each class, summed over the patches. */
export function infer(patches: Uint8Array, model: Uint8Array, widths: readonly number[]): number[] {
  const weights = new Float32Array(model.buffer, model.byteOffset, model.length / 4);
  const [patchBytes = 1, ...layers] = widths;
  let scores: number[] = [];
  for (let start = 0; start < patches.length; start += patchBytes) {
    let input = new Float32Array(patches.subarray(start, start + patchBytes));
    let at = 0;
    for (const width of layers) {
      const output = new Float32Array(width);
      const { length } = input;
      for (let unit = 0; unit < width; unit += 1, at += length) {
        let sum = 0;
        for (let n = 0; n < length; n += 1) sum += (input[n] ?? 0) * (weights[at + n] ?? 0);
        output[unit] = Math.max(sum, 0);
      }
      input = output;
    }
    const before = scores;
    scores = Array.from(input, (score, label) => score + (before[label] ?? 0));
  }
  return scores;
}

/** The five best classes. */
export function combine(scores: readonly number[]): { label: number; score: number }[] {
  return scores
    .map((score, label) => ({ label, score }))
    .toSorted((a, b) => b.score - a.score)
    .slice(0, 5);
}

export const predict = (image: Uint8Array, model: Uint8Array): ReturnType<typeof combine> =>
  combine(infer(resize(image), model, LAYER_WIDTHS));
