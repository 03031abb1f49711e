/**
 * The binding to isolated-vm. A sandbox is one V8 isolate for one function version. Its instances are
 * separate realms that share the heap and its limit, and that end together with the isolate.
 */
import type { FunctionDefinition } from '@stormglass/core';
import ivm from 'isolated-vm';
import type { BridgeSource } from './bridge-source.ts';
import type { HostCalls } from './bridge/host.ts';
import { Instance } from './instance.ts';
import { webModulesFor } from './web-globals.ts';

/** Heap for the realms and the bridge, added to the function's own limit. */
const PLATFORM_MB = 4;
/** Beyond this share of the heap another instance gets an isolate of its own. */
const HEAP_SHARE_MAX = 0.5;

export interface SandboxOptions {
  readonly definition: FunctionDefinition;
  readonly bridge: BridgeSource;
  readonly calls: HostCalls;
  /**
   * Called when V8 gives up on the isolate; the thread never returns. Without a handler the process
   * aborts.
   */
  readonly onCatastrophe?: (() => void) | undefined;
}

export class Sandbox {
  readonly definition: FunctionDefinition;
  /** Whether a call has used the sandbox since the last sweep. */
  isUsed = true;
  /** The optional bridge modules that the function needs. */
  readonly webModules: readonly string[];
  readonly #isolate: ivm.Isolate;
  readonly #options: SandboxOptions;
  #instances = 0;

  constructor(options: SandboxOptions) {
    this.definition = options.definition;
    this.webModules = webModulesFor(options.definition.javascript);
    this.#options = options;
    const { onCatastrophe } = options;
    this.#isolate = new ivm.Isolate({
      memoryLimit: options.definition.memoryMb + PLATFORM_MB,
      ...(onCatastrophe === undefined ? {} : { onCatastrophicError: onCatastrophe }),
    });
  }

  /** How many instances were ever opened. Discarded ones still count, because V8 frees realms late. */
  get instances(): number {
    return this.#instances;
  }

  get isDisposed(): boolean {
    return this.#isolate.isDisposed;
  }

  get hasHeapLeft(): boolean {
    const { used_heap_size: used, heap_size_limit: limit } = this.#isolate.getHeapStatisticsSync();
    return used < limit * HEAP_SHARE_MAX;
  }

  /** Creates a realm with only the bridge. {@link Instance.load} adds the function. */
  open(): Instance {
    this.#instances += 1;
    const { bridge, calls } = this.#options;
    return new Instance({ sandbox: this, isolate: this.#isolate, bridge, calls });
  }

  dispose(): void {
    if (!this.#isolate.isDisposed) this.#isolate.dispose();
  }
}
