/**
 * The binding to isolated-vm. A sandbox is one V8 isolate for one function version. Its instances are
 * separate realms that share the heap and its limit, and that end together with the isolate.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { FunctionCall } from '@stormglass/runtime';
import ivm from 'isolated-vm';
import type { Instance, Sandbox } from '../../pool/sandbox.ts';
import type { Leaf } from '../bridge/decode.ts';
import type {
  connect,
  connectLeaves,
  connectLines,
  connectList,
  deliver,
  drop,
  abortCancelled,
  leftWork,
  HandOver,
  install,
  start,
  startList,
} from '../bridge/entries.ts';
import type { HostCalls } from '../bridge/host.ts';
import type {
  announceCall,
  installForm,
  installLoad,
  prepareForm,
} from '../bridge/module-forms.ts';
import type { CallWebService, connectWeb } from '../bridge/web-support.ts';
import { ARTIFACT_FILE } from '../calls/author-places.ts';
import {
  codeOf,
  formSettingsOf,
  isPlain,
  runIdOf,
  SCRIPT_PARAMETERS,
} from '../calls/form-settings.ts';
import { fileNameOf } from '../calls/thrown-error.ts';
import { CONSOLE, webModulesFor } from '../calls/web-globals.ts';
import { compileBridge, type LoadModule } from './bridge-script.ts';
import { LEAF_MARK } from './bytes-outline.ts';
import { markedCodeOf } from '../source/marked-code.ts';
import { callOriginOf } from '../bridge/call-key.ts';

const ENTRIES = './entries.ts';
const FORMS = './module-forms.ts';
const WEB_SUPPORT = './web-support.ts';

/** The reserve: heap for the bridge and for so many realms, added to the function's own limit. */
const PLATFORM_MB = 4;
const RESERVED_INSTANCES = 16;
/** The memory that an isolate holds outside its heap, as measured by the growth of a process. */
const OUTSIDE_HEAP_BYTES = 400 * 1024;
/** Beyond this share of its heap an isolate takes no further instance. */
const HEAP_SHARE_MAX = 0.5;

const compiledNameOf = (definition: FunctionDefinition): string =>
  definition.artifact ? ARTIFACT_FILE : fileNameOf(definition);

/** The host's functions that the code in an isolate can call. */
export interface SandboxCalls extends HostCalls {
  readonly webService: CallWebService;
  readonly leaf: (value: number, leaf: number) => ivm.Copy<Leaf>;
}

export interface SandboxOptions {
  readonly definition: FunctionDefinition;
  readonly calls: SandboxCalls;
  /**
   * Called when V8 gives up on the isolate; the thread never returns. Without a handler the process
   * aborts.
   */
  readonly onCatastrophe?: (() => void) | undefined;
}

export class IsolateSandbox implements Sandbox {
  readonly definition: FunctionDefinition;
  isSeparate = false;
  isRetired = false;
  readonly secrets = new Map<string, string | undefined>();
  /** The optional bridge modules that the function needs. */
  readonly webModules: readonly string[];
  readonly #isolate: ivm.Isolate;
  readonly #options: SandboxOptions;
  readonly #bridge: ivm.Script;
  #instances = 0;
  #hasLargeRealms = false;
  #script: ivm.Script | undefined;

  constructor(options: SandboxOptions) {
    this.definition = options.definition;
    const named = webModulesFor(codeOf(options.definition));
    const needsHost = named.some((specifier) => specifier !== CONSOLE);
    this.webModules = needsHost ? [WEB_SUPPORT, ...named] : named;
    this.#options = options;
    const { onCatastrophe } = options;
    this.#isolate = new ivm.Isolate({
      memoryLimit: options.definition.memoryMb + PLATFORM_MB,
      ...(onCatastrophe === undefined ? {} : { onCatastrophicError: onCatastrophe }),
    });
    const forms = isPlain(options.definition) ? [] : [FORMS];
    this.#bridge = compileBridge(this.#isolate, [ENTRIES, ...forms, ...this.webModules]);
  }

  /** How many instances were ever opened. Discarded ones still count, because V8 frees realms late. */
  get instances(): number {
    return this.#instances;
  }

  get hasReserveLeft(): boolean {
    return this.#instances < RESERVED_INSTANCES;
  }

  /** Whether realms may hold a part of the heap that the function's `memoryMb` promises to its call. */
  get isCrowded(): boolean {
    return this.#instances > RESERVED_INSTANCES || this.#hasLargeRealms;
  }

  get isDisposed(): boolean {
    return this.#isolate.isDisposed;
  }

  get hasRoom(): boolean {
    const { used_heap_size: used, heap_size_limit: limit } = this.#isolate.getHeapStatisticsSync();
    return used < limit * HEAP_SHARE_MAX;
  }

  /** The memory that the isolate holds or will touch without growing, garbage and array buffers included. */
  get memoryBytes(): number {
    if (this.#isolate.isDisposed) return 0;
    const statistics = this.#isolate.getHeapStatisticsSync();
    return (
      OUTSIDE_HEAP_BYTES + statistics.total_physical_size + statistics.externally_allocated_size
    );
  }

  /** The CommonJS script as a function. It is compiled once for all instances, since it may be large. */
  get script(): ivm.Script {
    const { definition } = this;
    this.#script ??= this.#isolate.compileScriptSync(
      `(function (${SCRIPT_PARAMETERS}) {\n${markedCodeOf(definition).code}\n})`,
      { filename: compiledNameOf(definition), lineOffset: -1 },
    );
    return this.#script;
  }

  /** Creates a realm with only the bridge, for the call in `slot`. {@link Realm.load} adds the function. */
  open(slot: number): Realm {
    // A few realms with packages exceed the reserve too.
    this.#hasLargeRealms ||=
      this.#instances > 0 &&
      this.#isolate.getHeapStatisticsSync().used_heap_size > PLATFORM_MB * 2 ** 20;
    this.#instances += 1;
    const { calls } = this.#options;
    return new Realm({
      sandbox: this,
      isolate: this.#isolate,
      bridge: this.#bridge,
      calls,
      slot,
    });
  }

  dispose(): void {
    if (!this.#isolate.isDisposed) this.#isolate.dispose();
  }
}

interface RealmOptions {
  readonly sandbox: IsolateSandbox;
  readonly isolate: ivm.Isolate;
  readonly bridge: ivm.Script;
  readonly calls: SandboxCalls;
  readonly slot: number;
}

/** The exports of `entries.ts`. */
interface Entries {
  readonly connect: typeof connect;
  /** A copy has become its leaf when it arrives. */
  readonly connectLeaves: (
    mark: string,
    take: SandboxCalls['leaf'],
  ) => ReturnType<typeof connectLeaves>;
  readonly connectLines: typeof connectLines;
  readonly install: typeof install;
  readonly start: typeof start;
  readonly connectList: typeof connectList;
  readonly startList: typeof startList;
  readonly deliver: typeof deliver;
  readonly drop: typeof drop;
  readonly leftWork: typeof leftWork;
  readonly abortCancelled: typeof abortCancelled;
}

/** The exports of `module-forms.ts`. */
interface Forms {
  readonly prepareForm: typeof prepareForm;
  readonly installForm: typeof installForm;
  readonly installLoad: typeof installLoad;
  readonly announceCall: typeof announceCall;
}

type Entry<Name extends keyof Entries> = ivm.Reference<Entries[Name]>;

/**
 * A function's module, evaluated once in its own realm, serving one call at a time on the calling
 * thread. User code receives only plain values and bridge functions, never an isolated-vm handle, whose
 * methods reach outside the isolate.
 */
export class Realm implements Instance {
  readonly sandbox: IsolateSandbox;
  isBusy = false;
  isUsed = true;
  hasDropped = false;
  readonly #isolate: ivm.Isolate;
  readonly #context: ivm.Context;
  readonly #loadModule: ivm.Reference<LoadModule>;
  /** Each of these keeps the realm alive until it is released. */
  readonly #handles: { release(): void }[] = [];
  readonly #install: Entry<'install'>;
  readonly #start: Entry<'start'>;
  readonly #deliver: Entry<'deliver'>;
  readonly #drop: Entry<'drop'>;
  #startList: Entry<'startList'> | undefined;
  #leftWork: Entry<'leftWork'> | undefined;
  #announce: ivm.Reference<Forms['announceCall']> | undefined;

  constructor({ sandbox, isolate, bridge, calls, slot }: RealmOptions) {
    this.sandbox = sandbox;
    this.#isolate = isolate;
    this.#context = isolate.createContextSync();
    this.#loadModule = this.#own(bridge.runSync(this.#context, { reference: true }));
    const entry = this.#exportsOf<Entries>(ENTRIES);
    const { request, log, settle, placeholder, repeatable } = calls;
    // Functions cross as plain synchronous callbacks.
    entry('connect').applySync(undefined, [slot, request, log, settle, placeholder, repeatable]);
    entry('connectLeaves').applySync(undefined, [LEAF_MARK, calls.leaf]);
    const { insertions } = markedCodeOf(sandbox.definition);
    if (insertions !== undefined)
      entry('connectLines').applySync(undefined, [compiledNameOf(sandbox.definition), insertions]);
    this.#install = entry('install');
    this.#start = entry('start');
    this.#deliver = entry('deliver');
    this.#drop = entry('drop');
    this.#loadWebGlobals(calls.webService);
  }

  #own<Handle extends { release(): void }>(handle: Handle): Handle {
    this.#handles.push(handle);
    return handle;
  }

  /** Runs a bridge module, and returns the way to its exports. */
  #exportsOf<Exports>(
    specifier: string,
  ): <Name extends keyof Exports>(name: Name) => ivm.Reference<Exports[Name]> {
    const exports: ivm.Reference = this.#own(
      this.#loadModule.applySync(undefined, [specifier], { result: { reference: true } }),
    );
    return (name) => this.#own(exports.getSync(name, { reference: true }));
  }

  /** Must run before the function's module, which may use the globals at its top level. */
  #loadWebGlobals(callWebService: CallWebService): void {
    const { webModules } = this.sandbox;
    if (webModules.length === 0) return;
    if (webModules[0] === WEB_SUPPORT) {
      const support = this.#exportsOf<{ connectWeb: typeof connectWeb }>(WEB_SUPPORT);
      support('connectWeb').applySync(undefined, [callWebService]);
    }
    for (const specifier of webModules) this.#exportsOf(specifier);
  }

  /** Evaluates the user's module. Throws a SyntaxError, the user's own error, or a timeout. */
  load(timeoutMs: number): void {
    const { definition } = this.sandbox;
    if (isPlain(definition)) {
      const entry = this.#evaluateModule(timeoutMs);
      this.#install.applySync(undefined, [
        entry.derefInto({ release: true }),
        definition.cloudPosition ?? -1,
      ]);
      return;
    }
    const settings = formSettingsOf(definition);
    const form = this.#exportsOf<Forms>(FORMS);
    form('prepareForm').applySync(undefined, [JSON.stringify(settings)]);
    this.#announce = form('announceCall');
    const loaded = settings.isScript
      ? this.sandbox.script.runSync(this.#context, { reference: true, timeout: timeoutMs })
      : this.#evaluateModule(timeoutMs);
    form('installForm').applySync(undefined, [loaded.derefInto({ release: true })], {
      timeout: timeoutMs,
    });
  }

  #evaluateModule(timeoutMs: number): ivm.Reference<Parameters<typeof install>[0]> {
    const { definition } = this.sandbox;
    const filename = fileNameOf(definition);
    const { code } = markedCodeOf(definition);
    const module = this.#own(this.#isolate.compileModuleSync(code, { filename }));
    module.instantiateSync(this.#context, (specifier) => {
      throw new Error(`A function that imports ${specifier} must be built.`);
    });
    module.evaluateSync({ timeout: timeoutMs });
    return this.#own(module.namespace).getSync(definition.entry?.exportName ?? 'default', {
      reference: true,
    });
  }

  /** From now on a call only waits for the end of the module's top level. */
  dropFunction(): void {
    if (isPlain(this.sandbox.definition)) this.#install.applySync(undefined, [() => {}, -1]);
    else this.#exportsOf<Forms>(FORMS)('installLoad').applySync(undefined, []);
  }

  /** Call before a handler starts. */
  announce(id: string, leftMs: number): void {
    this.#announce?.applySync(undefined, [runIdOf(id), Math.floor(leftMs)]);
  }

  start(
    slot: number,
    call: Pick<FunctionCall, 'id' | 'shownId' | 'firstRun' | 'keyPath' | 'nominalStartMs'>,
    texts: readonly (string | undefined)[],
    timeoutMs: number,
  ): ReturnType<typeof start> {
    return this.#start.applySync(
      undefined,
      [slot, call.shownId ?? call.id, callOriginOf(call), ...texts],
      {
        timeout: timeoutMs,
      },
    );
  }

  /** @param handOver the same function in every call */
  startList(
    slot: number,
    texts: readonly (string | undefined)[],
    timeoutMs: number,
    handOver: HandOver,
  ): void {
    if (this.#startList === undefined) {
      const entry = this.#exportsOf<Entries>(ENTRIES);
      entry('connectList').applySync(undefined, [handOver]);
      this.#startList = entry('startList');
    }
    this.#startList.applySync(undefined, [slot, ...texts], { timeout: timeoutMs });
  }

  deliver(
    ticket: number,
    texts: readonly [string, ...(string | undefined)[]],
    timeoutMs: number,
  ): void {
    this.#deliver.applySync(undefined, [ticket, ...texts], { timeout: timeoutMs });
  }

  leftWork(slot: number, awaited: Parameters<typeof leftWork>[1], timeoutMs: number): number {
    this.#leftWork ??= this.#exportsOf<Entries>(ENTRIES)('leftWork');
    return this.#leftWork.applySync(undefined, [slot, awaited], { timeout: timeoutMs });
  }

  abortCancelled(slot: number, timeoutMs: number): void {
    this.#exportsOf<Entries>(ENTRIES)('abortCancelled').applySync(undefined, [slot], {
      timeout: timeoutMs,
    });
  }

  drop(tickets: readonly number[], timeoutMs: number): void {
    this.hasDropped = true;
    this.#drop.applySync(undefined, [...tickets], { timeout: timeoutMs });
  }

  /** Frees the realm. The instance must not be entered afterwards. */
  release(): void {
    if (this.sandbox.isDisposed) return;
    for (const handle of this.#handles.splice(0)) handle.release();
    this.#context.release();
  }
}
