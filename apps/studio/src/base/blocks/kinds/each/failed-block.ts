/** How the error of an item names the block of the box that has thrown it. */

// Only an error's name, message and code reach the trace and the last node. So the name carries the block.
export function withFailedBlock(error: unknown, id: string): unknown {
  if (error instanceof Error)
    Reflect.defineProperty(error, 'name', { value: `${error.name} at ${id}`, configurable: true });
  return error;
}

// The block as node, and the error's own name. It is undefined if the item as a whole has timed out.
export function failedBlockOf(errorName = ''): { name: string; node: string } | undefined {
  const [, name, node] = /^(.*) at (\S+)$/u.exec(errorName) ?? [];
  return name === undefined || node === undefined ? undefined : { name, node };
}
