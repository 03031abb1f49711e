/**
 * One V8 isolate for one version of one function: a heap with a limit of its own. Holds instances,
 * each a realm of its own, that share the heap and what V8 ends it for.
 */
import type { FunctionDefinition } from '@stormglass/core';
import ivm from 'isolated-vm';
import type { BridgeSource } from './bridge-source.ts';
import type { HostCalls } from './bridge/host.ts';
import { Instance } from './instance.ts';
import { webModulesFor } from './web-globals.ts';

/** What the heap of an isolate may take for realms and the bridge, beside what the function uses. */
const PLATFORM_MB = 4;
/** Beyond this share of the heap another instance gets an isolate of its own. */
const HEAP_SHARE_MAX = 0.5;

export interface SandboxOptions {
  readonly definition: FunctionDefinition;
  readonly bridge: BridgeSource;
  readonly calls: HostCalls;
  /**
   * When V8 gives up on the isolate its thread never comes back; without this the process aborts.
   */
  readonly onCatastrophe?: (() => void) | undefined;
}

export class Sandbox {
  readonly definition: FunctionDefinition;
  /** Since somebody last looked. */
  isUsed = true;
  /** What its instances load beside the bridge. */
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

  /**
   * Instances that were ever opened here. V8 frees the realm of a discarded one late, so none is
   * taken for free before the isolate is disposed of.
   */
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

  /** A realm without the function; {@link Instance.load} brings that in. */
  open(): Instance {
    this.#instances += 1;
    const { bridge, calls } = this.#options;
    return new Instance({ sandbox: this, isolate: this.#isolate, bridge, calls });
  }

  dispose(): void {
    if (!this.#isolate.isDisposed) this.#isolate.dispose();
  }
}
