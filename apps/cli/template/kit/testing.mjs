// Built from packages/functions/src/javascript/testing/test-cloud.ts of Stormglass. Do not edit it.
import { createHmac, randomUUID } from "node:crypto";
var AssertionFailure = class extends Error {
	name = "AssertionFailure";
};
function assert(condition, message) {
	if (!condition) throw new AssertionFailure(typeof message === "string" ? message : message());
}
function must(value, message) {
	if (value === void 0 || value === null) throw new AssertionFailure(message);
	return value;
}
var NAME_PATTERN = /^[A-Za-z_][A-Za-z0-9_-]{0,63}$/u;
var placeholderText = (name, tag) => `secret-${name.replaceAll("-", "-1").replaceAll("_", "-0")}--${tag}`;
var unsignedPlaceholderOf = (_space, name) => placeholderText(name, "0".repeat(32));
var CHANGES_PER_ENTRY_MAX = 2;
var DEPTH_MAX$2 = 4;
var GrownMap = class GrownMap extends Map {
	#store;
	#number;
	#size;
	#end;
	constructor(from) {
		super();
		this.#size = from.size;
		this.#store = from instanceof GrownMap ? from.#storeToGrow() : storeAbove(from, 0);
		this.#number = this.#store.newest;
		this.#end = this.#store.changes.length;
	}
	get size() {
		return this.#size;
	}
	get(key) {
		const cell = this.#seen(this.#store.cells.get(key));
		return cell === void 0 ? this.#store.below?.get(key) : cell.value;
	}
	has(key) {
		if (this.#seen(this.#store.cells.get(key)) !== void 0) return true;
		return this.#store.below?.has(key) ?? false;
	}
	set(key, value) {
		const { cells, newest, below, changes } = this.#store;
		assert(newest === this.#number, "A map that another one has grown from does not change");
		const cell = cells.get(key);
		if (cell?.since === newest) {
			cell.value = value;
			return this;
		}
		if (cell === void 0 && below?.has(key) !== true) this.#size += 1;
		cells.set(key, {
			since: newest,
			value,
			older: cell
		});
		changes.push(key);
		this.#end = changes.length;
		return this;
	}
	delete() {
		throw new Error("A map that shares its entries only grows");
	}
	clear() {
		throw new Error("A map that shares its entries only grows");
	}
	*entries() {
		const { cells, below } = this.#store;
		if (below !== void 0) for (const [key, value] of below) {
			const cell = this.#seen(cells.get(key));
			yield [key, cell === void 0 ? value : cell.value];
		}
		for (const [key, newest] of cells) {
			const cell = this.#seen(newest);
			if (cell !== void 0 && below?.has(key) !== true) yield [key, cell.value];
		}
	}
	*keys() {
		for (const [key] of this.entries()) yield key;
	}
	*values() {
		for (const [, value] of this.entries()) yield value;
	}
	[Symbol.iterator]() {
		return this.entries();
	}
	forEach(callback) {
		for (const [key, value] of this) callback(value, key, this);
	}
	*entriesBeyond(other) {
		const isGrown = other instanceof GrownMap;
		if (!isGrown && !this.hasGrownFrom(other)) return yield* this.entries();
		const { changes, below } = this.#store;
		const common = isGrown ? other.#viewIn(this.#store) : void 0;
		if (common === void 0) {
			if (below instanceof GrownMap) yield* below.entriesBeyond(other);
			else if (below === void 0 || isGrown && !other.hasGrownFrom(below)) return yield* this.entries();
		}
		for (let index = common === void 0 ? 0 : common.#end; index < this.#end; index += 1) {
			const key = changes[index];
			const cell = key === void 0 ? void 0 : this.#seen(this.#store.cells.get(key));
			if (key !== void 0 && cell !== void 0) yield [key, cell.value];
		}
	}
	hasGrownFrom(origin) {
		const { below } = this.#store;
		return below instanceof GrownMap ? below.hasGrownFrom(origin) : below === origin;
	}
	lastSet(count) {
		const { changes, cells } = this.#store;
		const changed = new Map();
		for (const key of changes.slice(Math.max(0, this.#end - count), this.#end)) {
			const cell = this.#seen(cells.get(key));
			if (cell !== void 0) changed.set(key, cell.value);
		}
		if (changed.size === count) return changed;
		const last = [];
		const found = new Set();
		for (let index = this.#end - 1; index >= 0 && last.length < count; index -= 1) {
			const key = changes[index];
			const cell = key === void 0 ? void 0 : this.#seen(cells.get(key));
			if (key === void 0 || cell === void 0 || found.has(key)) continue;
			found.add(key);
			last.push([key, cell.value]);
		}
		return new Map(last.toReversed());
	}
	#viewIn(store) {
		const { below } = this.#store;
		if (this.#store === store) return this;
		return below instanceof GrownMap ? below.#viewIn(store) : void 0;
	}
	#storeToGrow() {
		const store = this.#store;
		const changesMax = CHANGES_PER_ENTRY_MAX * this.#size;
		if (store.newest === this.#number && store.changes.length <= changesMax) {
			store.newest += 1;
			return store;
		}
		return store.newest !== this.#number && store.depth < DEPTH_MAX$2 ? storeAbove(this, store.depth + 1) : storeOf(this);
	}
	#seen(newest) {
		let cell = newest;
		while (cell !== void 0 && cell.since > this.#number) cell = cell.older;
		return cell;
	}
};
function storeAbove(below, depth) {
	return {
		cells: new Map(),
		changes: [],
		newest: 0,
		below,
		depth
	};
}
function storeOf(entries) {
	const cells = new Map();
	for (const [key, value] of entries) cells.set(key, {
		since: 0,
		value,
		older: void 0
	});
	return {
		cells,
		changes: [],
		newest: 0,
		below: void 0,
		depth: 0
	};
}
Object.defineProperty(GrownMap.prototype, "constructor", { value: Map });
var writableMap = (map, inPlace) => {
	if (inPlace && map instanceof Map) return map;
	return map.size < 64 ? copyOfMap(map) : new GrownMap(map);
};
var entriesToJoin = (map, added) => {
	if (added === map) return [];
	if (added instanceof GrownMap) return added.entriesBeyond(map);
	return map instanceof GrownMap && map.hasGrownFrom(added) ? [] : added;
};
function joinEntries(a, b, join) {
	let joined;
	for (const [key, value] of entriesToJoin(a, b)) {
		const before = a.get(key);
		const after = before === void 0 ? value : join(before, value);
		if (before !== void 0 && after === before) continue;
		joined ??= writableMap(a, false);
		joined.set(key, after);
	}
	return joined ?? a;
}
function copyOfMap(map) {
	const copy = new Map();
	for (const [key, value] of map) copy.set(key, value);
	return copy;
}
function compareTexts(a, b) {
	if (a === b) return 0;
	return a < b ? -1 : 1;
}
var EMPTY_CLOCK = new Map();
function clockOf(entries) {
	const clock = new Map();
	for (const [writer, count] of entries) if (count > (clock.get(writer) ?? 0)) clock.set(writer, count);
	return clock;
}
var countOf = (clock, writer) => clock.get(writer) ?? 0;
function covers(clock, required) {
	if (clock === required || required.size === 0) return true;
	for (const [writer, count] of required) if (countOf(clock, writer) < count) return false;
	return true;
}
var clocksEqual = (a, b) => covers(a, b) && covers(b, a);
function joinClocks(a, b) {
	if (covers(a, b)) return a;
	if (a.size === 0) return b;
	const joined = copyOfMap(a);
	for (const [writer, count] of b) if (count > countOf(a, writer)) joined.set(writer, count);
	return joined;
}
function joinAllClocks(clocks) {
	const first = clocks[0] ?? EMPTY_CLOCK;
	let joined;
	for (let index = 1; index < clocks.length; index += 1) for (const [writer, count] of clocks[index] ?? EMPTY_CLOCK) {
		if (count <= countOf(joined ?? first, writer)) continue;
		joined ??= copyOfMap(first);
		joined.set(writer, count);
	}
	return joined ?? first;
}
function growClock(clock, other) {
	for (const [writer, count] of other) if (count > countOf(clock, writer)) clock.set(writer, count);
}
var withCount = (clock, writer, count) => copyOfMap(clock).set(writer, count);
var NO_DEPENDENCIES = new Map();
function joinDependencies(a, b, inPlace = false) {
	if (a === b || b.size === 0) return a;
	if (inPlace) return joinInto(a, b, true);
	if (a.size === 0) return b;
	const known = lastJoins.get(a);
	if (known?.other === b) return known.join;
	const join = joinInto(a, b, false);
	if (isLarge(a)) largeJoins += 1;
	if (largeJoins > LARGE_JOINS_MAX) [lastJoins, largeJoins] = [new WeakMap(), 0];
	lastJoins.set(a, {
		other: b,
		join
	});
	return join;
}
var LARGE_JOINS_MAX = 256;
var largeJoins = 0;
var lastJoins = new WeakMap();
function joinInto(a, b, inPlace) {
	let grown;
	for (const [key, clock] of entriesToJoin(a, b)) {
		const before = a.get(key) ?? EMPTY_CLOCK;
		const after = joinClocks(before, clock);
		if (after === before) continue;
		grown ??= writableMap(a, inPlace);
		grown.set(key, after);
	}
	return grown ?? a;
}
var isLarge = ({ size }) => size >= 64;
var GROWTH = 8;
var foldedOfTables = new WeakMap();
function bottomLayerOf(table) {
	const folded = foldedOfTables.get(table) ?? [];
	foldedOfTables.set(table, folded);
	return {
		table,
		below: void 0,
		size: table.size,
		folded
	};
}
function compacted(top, merge) {
	let { table, below } = top;
	while (below !== void 0 && below.table.size <= GROWTH * table.size) {
		table = merge(below.table, table);
		below = below.below;
	}
	return table === top.table ? top : {
		...top,
		table,
		below
	};
}
function tablesOf(top) {
	const tables = [];
	for (let layer = top; layer !== void 0; layer = layer.below) tables.push(layer.table);
	return tables.toReversed();
}
function unsharedTables(top, other) {
	const shared = tablesOf(other);
	return tablesOf(top).filter((table) => !shared.includes(table));
}
var folds = 0;
function layerFold(step) {
	const number = folds;
	folds += 1;
	const fold = (layer) => layer.folded[number] ??= step(layer.below === void 0 ? 0 : fold(layer.below), layer);
	return fold;
}
function overlaid(lower, upper) {
	const both = copyOfMap(lower);
	for (const [key, value] of upper) both.set(key, value);
	return both;
}
function valueIn(top, key, above) {
	for (let layer = top; layer !== void 0 && layer.table !== above; layer = layer.below) {
		const value = layer.table.get(key);
		if (value !== void 0) return value;
	}
}
var LayeredMap = class LayeredMap extends Map {
	#top;
	constructor(base, changed) {
		super();
		if (base instanceof LayeredMap) base.#top = compacted(base.#top, overlaid);
		let { size } = base;
		for (const key of changed.keys()) if (!base.has(key)) size += 1;
		this.#top = {
			table: changed,
			below: LayeredMap.topOf(base),
			size,
			folded: []
		};
	}
	static topOf(map) {
		return map instanceof LayeredMap ? map.#top : bottomLayerOf(map);
	}
	get size() {
		return this.#top.size;
	}
	get(key) {
		return valueIn(this.#top, key);
	}
	has(key) {
		return this.get(key) !== void 0;
	}
	set() {
		throw new Error("A layered map does not change");
	}
	delete() {
		return this.set();
	}
	clear() {
		return this.set();
	}
	*entries() {
		const top = this.#top;
		const lower = [];
		for (const table of tablesOf(top)) {
			for (const [key, value] of table) if (!lower.some((one) => one.has(key))) yield [key, valueIn(top, key, table) ?? value];
			lower.push(table);
		}
	}
	*keys() {
		for (const [key] of this.entries()) yield key;
	}
	*values() {
		for (const [, value] of this.entries()) yield value;
	}
	[Symbol.iterator]() {
		return this.entries();
	}
	forEach(callback) {
		for (const [key, value] of this) callback(value, key, this);
	}
};
Object.defineProperty(LayeredMap.prototype, "constructor", { value: Map });
function visitUnshared(base, map, visit) {
	if (map.size < 64) {
		map.forEach(visit);
		return;
	}
	const top = LayeredMap.topOf(map);
	for (const table of unsharedTables(top, LayeredMap.topOf(base))) for (const [key, value] of table) visit(valueIn(top, key, table) ?? value, key);
}
function joinedMap(base, more, join) {
	const changed = new Map();
	visitUnshared(base, more, (value, key) => {
		const before = base.get(key);
		const after = before === void 0 ? value : join(before, value);
		if (after !== before) changed.set(key, after);
	});
	if (changed.size === 0) return base;
	return base.size < 64 ? overlaid(base, changed) : new LayeredMap(base, changed);
}
function mapFold(step) {
	const add = (start, table, below) => {
		let result = start;
		for (const [key, value] of table) result = step(result, key, value, valueIn(below, key));
		return result;
	};
	const fold = layerFold((result, { table, below }) => add(result, table, below));
	return (map) => map.size < 64 ? add(0, map) : fold(LayeredMap.topOf(map));
}
var mapSum = (measure) => mapFold((sum, key, value, replaced) => sum + measure(key, value) - (replaced === void 0 ? 0 : measure(key, replaced)));
var union = (a, b) => a.union(b);
var LayeredSet = class LayeredSet extends Set {
	#top;
	constructor(base, added) {
		super();
		if (base instanceof LayeredSet) base.#top = compacted(base.#top, union);
		const below = LayeredSet.topOf(base);
		this.#top = {
			table: added,
			below,
			size: base.size + added.size,
			folded: []
		};
	}
	static topOf(set) {
		return set instanceof LayeredSet ? set.#top : bottomLayerOf(set);
	}
	get size() {
		return this.#top.size;
	}
	has(element) {
		for (let layer = this.#top; layer !== void 0; layer = layer.below) if (layer.table.has(element)) return true;
		return false;
	}
	*values() {
		for (const table of tablesOf(this.#top)) yield* table;
	}
	keys() {
		return this.values();
	}
	[Symbol.iterator]() {
		return this.values();
	}
	*entries() {
		for (const element of this) yield [element, element];
	}
	forEach(callback) {
		for (const element of this) callback(element, element, this);
	}
};
for (const name of Object.getOwnPropertyNames(Set.prototype)) {
	if (Object.hasOwn(LayeredSet.prototype, name)) continue;
	Object.defineProperty(LayeredSet.prototype, name, { value: () => {
		throw new Error(`A layered set has no ${name}; copy it into a Set first`);
	} });
}
function elementsBeyond(base, set) {
	const beyond = new Set();
	const tables = set.size < 64 ? [set] : unsharedTables(LayeredSet.topOf(set), LayeredSet.topOf(base));
	for (const table of tables) for (const element of table) if (!base.has(element)) beyond.add(element);
	return beyond;
}
function grownSet(base, more) {
	const added = elementsBeyond(base, more);
	if (added.size === 0) return base;
	return base.size < 64 ? base.union(added) : new LayeredSet(base, added);
}
function setSum(measure) {
	const add = (start, table) => {
		let sum = start;
		for (const element of table) sum += measure(element);
		return sum;
	};
	const fold = layerFold((sum, { table }) => add(sum, table));
	return (set) => set.size < 64 ? add(0, set) : fold(LayeredSet.topOf(set));
}
var DAY = String.raw`(\d{4})-(\d\d)-(\d\d)`;
var TIME = String.raw`T(\d\d):([0-5]\d)(?::([0-5]\d)(?:\.(\d+))?)?`;
var ZONE = String.raw`Z|([+-])([01]\d|2[0-3])(?::?([0-5]\d))?`;
var ISO_TIME = new RegExp(`^${DAY}(?:${TIME}(?:${ZONE}))?$`, "u");
function daysBefore(year, month) {
	const years = month > 2 ? year : year - 1;
	const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
	return years * 365 + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) - 719468;
}
function msOfIsoTime(value) {
	const parts = typeof value === "string" ? ISO_TIME.exec(value) : null;
	if (parts === null) return void 0;
	const at = (index) => Number(parts[index] ?? 0);
	const [year, month, day] = [
		at(1),
		at(2),
		at(3)
	];
	const days = daysBefore(year, month) + day - 1;
	const minutes = at(4) * 60 + at(5);
	if (month < 1 || month > 12 || day < 1 || days >= daysBefore(year, month + 1) || minutes > 1440) return void 0;
	const zoneMinutes = (parts[8] === "-" ? -1 : 1) * (at(9) * 60 + at(10));
	const ms = Number((parts[7] ?? "").padEnd(3, "0").slice(0, 3));
	return ((days * 24 * 60 + minutes - zoneMinutes) * 60 + at(6)) * 1e3 + ms;
}
function joinMerged(a, b, joinStates, withMetadata) {
	if (a === b) return a;
	const clock = joinClocks(a.clock, b.clock);
	const dependencies = joinDependencies(a.dependencies, b.dependencies);
	const state = newestEpochOf(a, b, joinStates);
	const base = baseOfJoin(a, b);
	if (state === a && clock === a.clock && dependencies === a.dependencies && base === a.base) return a;
	const metadata = {
		epoch: state.epoch,
		clock,
		dependencies
	};
	return withMetadata(state, base === state.base ? metadata : {
		...metadata,
		base
	});
}
function baseOfJoin(a, b) {
	if (a.base === void 0 && b.base === void 0) return void 0;
	const baseOfA = (a.epoch < b.epoch ? void 0 : a.base) ?? EMPTY_CLOCK;
	const baseOfB = (b.epoch < a.epoch ? void 0 : b.base) ?? EMPTY_CLOCK;
	const base = new Map();
	for (const writer of [...baseOfA.keys(), ...baseOfB.keys()]) {
		const [fromA, fromB] = [countOf(baseOfA, writer), countOf(baseOfB, writer)];
		const [lower, upper] = [Math.min(fromA, fromB), Math.max(fromA, fromB)];
		const from = countOf(fromA < fromB ? a.clock : b.clock, writer) >= upper ? lower : upper;
		if (from > 0) base.set(writer, from);
	}
	if (base.size === 0) return void 0;
	return a.base !== void 0 && clocksEqual(base, a.base) ? a.base : base;
}
function newestEpochOf(a, b, joinStates) {
	if (a.epoch === b.epoch) return joinStates(a, b);
	return a.epoch > b.epoch ? a : b;
}
var NO_SHARE = {
	up: 0,
	down: 0
};
function joinShares(a, b) {
	if (a.up >= b.up && a.down >= b.down) return a;
	return {
		up: Math.max(a.up, b.up),
		down: Math.max(a.down, b.down)
	};
}
function joinStates$3(a, b) {
	const shares = joinEntries(a.shares, b.shares, joinShares);
	return shares === a.shares ? a : {
		...a,
		shares
	};
}
var joinCounters = (a, b) => joinMerged(a, b, joinStates$3, (state, metadata) => ({
	...state,
	...metadata
}));
function counterTotal(capsule) {
	let total = 0;
	for (const share of capsule.shares.values()) total += share.up - share.down;
	return total;
}
var addToShare = (share, add) => add >= 0 ? {
	...share,
	up: share.up + add
} : {
	...share,
	down: share.down - add
};
var inOrder = (_name, value) => typeof value === "object" && value !== null && !Array.isArray(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => a < b ? -1 : 1)) : value;
var canonicalJson = (value) => JSON.stringify(value, inOrder);
var mix = (hash, part) => Math.imul(hash ^ hash >>> 15 ^ part, 1540483477);
function fingerprintOf(element) {
	const outer = [];
	let hash = 0;
	let fields;
	let isQuoted = false;
	let isEscaped = false;
	for (let at = 0; at < element.length; at += 1) {
		const character = element[at];
		if (isQuoted || character === "\"") {
			if (character === "\"" && !isEscaped) isQuoted = !isQuoted;
			isEscaped = !isEscaped && character === "\\";
		} else if (character === "{" || character === "[") {
			outer.push({
				hash,
				fields
			});
			fields = character === "{" ? 0 : void 0;
			hash = 0;
			continue;
		} else if (character === "," && fields !== void 0) {
			fields += mix(hash, 0);
			hash = 0;
			continue;
		} else if (character === "}" || character === "]") {
			const inner = (fields ?? 0) + mix(hash, 0);
			({hash, fields} = must(outer.pop(), "an element is JSON"));
			hash = mix(hash, inner);
		}
		hash = mix(hash, element.charCodeAt(at));
	}
	return hash;
}
var mayHaveFields = (element) => !element.startsWith("\"") && element.includes("{");
function distinctFilter() {
	const seen = new Map();
	return (element) => {
		if (!mayHaveFields(element)) return true;
		const fingerprint = fingerprintOf(element);
		const alike = seen.get(fingerprint);
		if (alike === void 0) {
			seen.set(fingerprint, element);
			return true;
		}
		const texts = typeof alike === "string" ? new Set([canonicalTextOf(alike)]) : alike;
		seen.set(fingerprint, texts);
		const { size } = texts;
		return texts.add(canonicalTextOf(element)).size > size;
	};
}
var canonicalTextOf = (element) => canonicalJson(JSON.parse(element));
var capsuleKinds = [
	"register",
	"counter",
	"set",
	"map",
	"max"
];
var isCausalWrite = (write) => write.counter !== void 0;
function compareAge(a, b) {
	if (a.timestamp !== b.timestamp) return a.timestamp - b.timestamp;
	return compareTexts(a.writer, b.writer) || (a.counter ?? 0) - (b.counter ?? 0);
}
function isBelow(older, newer) {
	if (isCausalWrite(older)) return isCausalWrite(newer) && countOf(newer.context, older.writer) >= older.counter;
	if (isCausalWrite(newer)) return countOf(newer.context, "lww") >= older.timestamp;
	return compareAge(older, newer) < 0;
}
function isSameWrite(a, b) {
	if (a === b) return true;
	if (a.writer !== b.writer || a.counter !== b.counter) return false;
	if (a.counter === void 0 && a.timestamp !== b.timestamp) return false;
	assert(a.value === b.value, `writer ${a.writer} wrote two values as one write (counter ${a.counter}, timestamp ${a.timestamp})`);
	return true;
}
var registerOf = (write) => ({
	kind: "register",
	writes: [write]
});
var anyOf = (writes) => (write) => writes.some((held) => isSameWrite(held, write) || isBelow(write, held));
function indexOf$1(writes) {
	const causal = writes.filter(isCausalWrite);
	const byDot = new Map(causal.map((write) => [dotText(write), write]));
	const seen = joinAllClocks(causal.map(({ context }) => context));
	const amongLww = anyOf(writes.filter((write) => !isCausalWrite(write)));
	return (write) => {
		if (!isCausalWrite(write)) return countOf(seen, "lww") >= write.timestamp || amongLww(write);
		const held = byDot.get(dotText(write));
		if (held !== void 0 && isSameWrite(held, write)) return true;
		return countOf(seen, write.writer) >= write.counter;
	};
}
var dotText = ({ writer, counter }) => `${counter} ${writer}`;
var FEW_WRITES = 8;
var knowsOf = (writes, lookups) => Math.min(writes.length, lookups) <= FEW_WRITES ? anyOf(writes) : indexOf$1(writes);
function joinRegisters(a, b) {
	if (a === b) return a;
	const isKnown = knowsOf(a.writes, b.writes.length);
	const added = b.writes.filter((write) => !isKnown(write));
	if (added.length === 0) return a;
	const isReplaced = knowsOf(added, a.writes.length);
	const retained = a.writes.filter((held) => !isReplaced(held));
	if (retained.length === 0 && added.length === b.writes.length) return b;
	return {
		kind: "register",
		writes: [...retained, ...added].toSorted((x, y) => compareAge(y, x))
	};
}
var dotOf = (write) => isCausalWrite(write) ? [write.writer, write.counter] : ["lww", write.timestamp];
function clockOfWrite(write) {
	const [writer, count] = dotOf(write);
	if (countOf(write.context, writer) >= count) return write.context;
	return withCount(write.context, writer, count);
}
function clockOfWrites(writes) {
	const clock = new Map();
	for (const write of writes) {
		growClock(clock, write.context);
		const [writer, count] = dotOf(write);
		if (count > countOf(clock, writer)) clock.set(writer, count);
	}
	return clock;
}
var memoizedVersions = new WeakMap();
function rememberVersion(capsule, version) {
	if (capsule.kind === "register") memoizedVersions.set(capsule, version);
}
function versionOf(capsule) {
	if (capsule === void 0 || capsule === "absent") return EMPTY_CLOCK;
	const held = capsule.kind === "register" ? memoizedVersions.get(capsule) : void 0;
	if (held !== void 0) return held;
	const { tombstones } = capsule;
	const own = capsule.kind === "register" ? versionWritten(capsule.writes) : capsule.clock;
	const version = tombstones === void 0 ? own : joinAllClocks([own, ...tombstones.map((one) => versionOf(one))]);
	if (version.size >= MANY_WRITERS) rememberVersion(capsule, version);
	return version;
}
var MANY_WRITERS = 8;
function versionWritten(writes) {
	const [first] = writes;
	return first !== void 0 && writes.length === 1 ? clockOfWrite(first) : clockOfWrites(writes);
}
var isBottom = (metadata) => metadata.epoch > 0 || metadata.clock.size === 0;
var withoutDuplicates = new WeakSet();
function setText(capsule) {
	if (capsule.elements.size === 0 && isBottom(capsule)) return void 0;
	const { elements } = capsule;
	const sorted = [...elements].toSorted();
	const distinct = withoutDuplicates.has(elements) ? sorted : sorted.filter(distinctFilter());
	if (distinct.length === elements.size) withoutDuplicates.add(elements);
	return `[${distinct.join(",")}]`;
}
function mapText(capsule) {
	if (capsule.fields.size === 0 && isBottom(capsule)) return void 0;
	return `{${[...capsule.fields].toSorted(([a], [b]) => compareTexts(a, b)).map(([name, field]) => `${JSON.stringify(name)}:${field.value}`).join(",")}}`;
}
function valueOf(capsule) {
	switch (capsule.kind) {
		case "register": return capsule.writes.find((write) => write.value !== null)?.value ?? void 0;
		case "counter": return capsule.shares.size === 0 ? void 0 : JSON.stringify(counterTotal(capsule));
		case "set": return setText(capsule);
		case "map": return mapText(capsule);
		case "max": return capsule.max === void 0 ? void 0 : JSON.stringify(capsule.max);
	}
}
function isDeleted(capsule) {
	switch (capsule.kind) {
		case "register": return capsule.writes.every((write) => write.value === null);
		case "counter": return capsule.shares.size === 0;
		case "set": return capsule.elements.size === 0 && isBottom(capsule);
		case "map": return capsule.fields.size === 0 && isBottom(capsule);
		case "max": return capsule.max === void 0;
	}
}
function newestTimestamp(capsule) {
	const { tombstones } = capsule;
	const newest = newestOf(capsule);
	return tombstones === void 0 ? newest : Math.max(newest, ...tombstones.map(newestOf));
}
function newestOf(capsule) {
	if (capsule.kind === "register") return capsule.writes[0]?.timestamp ?? 0;
	if (capsule.kind !== "map") return capsule.epoch;
	return Math.max(capsule.epoch, newestField(capsule.fields));
}
var newestField = mapFold((newest, _, { timestamp }) => Math.max(newest, timestamp));
var NUMBER_BYTES = 8;
setSum((element) => element.length);
mapSum((name, { value, writer }) => name.length + value.length + writer.length + NUMBER_BYTES);
function partsOf(capsule) {
	const { tombstones, ...alone } = capsule;
	return tombstones === void 0 ? [capsule] : [alone, ...tombstones];
}
function partOf(capsule, kind) {
	return capsule && partsOf(capsule).find((part) => part.kind === kind);
}
function capsuleOfParts(parts) {
	const [first, ...others] = parts.toSorted(compareParts);
	if (first === void 0 || others.some((part) => !isDeleted(part))) return void 0;
	return others.length === 0 ? first : {
		...first,
		tombstones: others
	};
}
function compareParts(a, b) {
	return Number(isDeleted(a)) - Number(isDeleted(b)) || newestTimestamp(b) - newestTimestamp(a) || capsuleKinds.indexOf(a.kind) - capsuleKinds.indexOf(b.kind);
}
function withTombstonesOf(held, made) {
	if (held === void 0 || held.kind === made.kind && held.tombstones === void 0) return made;
	if (made.kind === "register" && !isDeleted(made) && !isDeleted(held)) return made;
	return capsuleOfParts([made, ...partsOf(held).filter((part) => part.kind !== made.kind && isDeleted(part))]) ?? made;
}
function applyMerge(held, operand, by) {
	if (held !== void 0 && held.kind !== operand.kind && !isDeleted(held)) return { mismatch: {
		held: held.kind,
		offered: operand.kind
	} };
	return withTombstonesOf(held, mergedInto(partOf(held, operand.kind), operand, by));
}
function mergedInto(held, operand, by) {
	const metadata = {
		epoch: held === void 0 || held.kind === "register" ? 0 : held.epoch,
		clock: clockOf([[by.writer, by.counter]]),
		dependencies: by.dependencies
	};
	switch (operand.kind) {
		case "counter": {
			const before = by.total ?? shareOf(held, by.writer);
			const shares = new Map([[by.writer, addToShare(before, operand.add)]]);
			return {
				kind: "counter",
				...metadata,
				shares
			};
		}
		case "set": return {
			kind: "set",
			...metadata,
			elements: new Set(operand.elements)
		};
		case "map": return {
			kind: "map",
			...metadata,
			fields: fieldsOf(operand.fields, by)
		};
		case "max": return {
			kind: "max",
			...metadata,
			max: operand.max
		};
	}
}
var shareOf = (held, writer) => (held?.kind === "counter" ? held.shares.get(writer) : void 0) ?? NO_SHARE;
var fieldsOf = (fields, by) => new Map(fields.map(([name, value]) => [name, {
	timestamp: by.timestamp,
	writer: by.writer,
	value
}]));
function joinFields(a, b) {
	return (a.timestamp - b.timestamp || compareTexts(a.writer, b.writer) || compareTexts(a.value, b.value)) >= 0 ? a : b;
}
function joinStates$2(a, b) {
	const fields = joinedMap(a.fields, b.fields, joinFields);
	return fields === a.fields ? a : {
		...a,
		fields
	};
}
var joinMaps = (a, b) => joinMerged(a, b, joinStates$2, (state, metadata) => ({
	...state,
	...metadata
}));
function joinStates$1(a, b) {
	if (b.max === void 0 || a.max !== void 0 && a.max >= b.max) return a;
	return {
		...a,
		max: b.max
	};
}
var joinMaxima = (a, b) => joinMerged(a, b, joinStates$1, (state, metadata) => ({
	...state,
	...metadata
}));
var keepsFormerTag = ({ hasFormerTag, elements }, union) => hasFormerTag === true && elements.size === union.size;
function joinStates(a, b) {
	const elements = grownSet(a.elements, b.elements);
	const hasFormerTag = keepsFormerTag(a, elements) || keepsFormerTag(b, elements);
	if (elements === a.elements && hasFormerTag === (a.hasFormerTag === true)) return a;
	const { hasFormerTag: _, ...rest } = a;
	return hasFormerTag ? {
		...rest,
		elements,
		hasFormerTag
	} : {
		...rest,
		elements
	};
}
var joinSets = (a, b) => joinMerged(a, b, joinStates, (state, metadata) => ({
	...state,
	...metadata
}));
var isMismatch = (value) => "mismatch" in value;
function joinCapsules(a, b) {
	return a.kind === b.kind && a.tombstones === void 0 && b.tombstones === void 0 ? joinOfKind(a, b) : joinKinds(a, b);
}
function joinCopies(current, incoming, join = joinCapsules) {
	if (current === void 0 || current === "absent") return incoming;
	if (incoming === "absent") return current;
	const joined = join(current, incoming);
	return isMismatch(joined) ? incoming : joined;
}
function joinKinds(a, b) {
	if (a === b) return a;
	const held = partsOf(a).filter(isWritten);
	const joined = new Map(held.map((part) => [part.kind, part]));
	for (const part of partsOf(b).filter(isWritten)) {
		const known = joined.get(part.kind);
		joined.set(part.kind, known === void 0 ? part : joinOfKind(known, part));
	}
	if (held.length === joined.size && held.every((part) => joined.get(part.kind) === part)) return a;
	return capsuleOfParts([...joined.values()]) ?? { mismatch: {
		held: a.kind,
		offered: b.kind
	} };
}
var isWritten = (part) => versionOf(part).size > 0;
function joinOfKind(a, b) {
	if (a.kind === "register" && b.kind === "register") {
		const joined = joinRegisters(a, b);
		if (joined !== a && joined !== b && joined.writes.length > 1) rememberVersion(joined, joinClocks(versionOf(a), versionOf(b)));
		return joined;
	}
	if (a.kind === "counter" && b.kind === "counter") return joinCounters(a, b);
	if (a.kind === "set" && b.kind === "set") return joinSets(a, b);
	if (a.kind === "map" && b.kind === "map") return joinMaps(a, b);
	if (a.kind === "max" && b.kind === "max") return joinMaxima(a, b);
	throw new Error(`A ${a.kind} and a ${b.kind} are of two kinds`);
}
var mismatchFailure = (key, { held, offered }) => ({
	type: "lattice-mismatch",
	key,
	detail: `The key ${JSON.stringify(key)} holds a ${held}; a ${offered} cannot be joined into it. Delete the key or use another one.`
});
var CHOICES = {
	algorithm: [
		"sha256",
		"sha1",
		"sha224",
		"sha384",
		"sha512",
		"md5"
	],
	keyEncoding: [
		"utf8",
		"base64",
		"base64url",
		"hex"
	],
	encoding: [
		"hex",
		"base64",
		"base64url"
	]
};
var WEBHOOK_PREFIX = /^whsec_/u;
function choose(choices, given) {
	const name = typeof given === "string" ? given.toLowerCase().replace("-", "") : given;
	return name === void 0 ? choices[0] : choices.find((choice) => choice === name);
}
var usageOf = (name) => `cloud.hmac: ${name} is one of ${CHOICES[name].join(", ")}.`;
function hmacSettings(name, value, optionsText = "{}") {
	const options = JSON.parse(optionsText);
	const given = new Map(Object.entries(options ?? {}));
	if (typeof options !== "object" || given.keys().some((one) => !Object.hasOwn(CHOICES, one))) return "cloud.hmac: the options are an object with algorithm, keyEncoding and encoding, and nothing else.";
	const algorithm = choose(CHOICES.algorithm, given.get("algorithm"));
	const keyEncoding = choose(CHOICES.keyEncoding, given.get("keyEncoding"));
	const encoding = choose(CHOICES.encoding, given.get("encoding"));
	if (algorithm === void 0) return usageOf("algorithm");
	if (keyEncoding === void 0) return usageOf("keyEncoding");
	if (encoding === void 0) return usageOf("encoding");
	if (keyEncoding === "utf8") return {
		algorithm,
		keyEncoding,
		encoding,
		key: value
	};
	const key = value.replace(WEBHOOK_PREFIX, "").replaceAll(/\s/gu, "");
	return (keyEncoding === "hex" ? /^(?:[\da-f]{2})+$/iu : /^[\w+/-]{2,}={0,2}$/u).test(key) ? {
		algorithm,
		keyEncoding,
		encoding,
		key
	} : `cloud.hmac: the value of the secret ${name} is not ${keyEncoding}.`;
}
var { apply } = Reflect;
var { defineProperty, freeze, getPrototypeOf, keys } = Object;
var { setPrototypeOf } = Object;
var { isArray } = Array;
var { parse: parse$1, stringify } = JSON;
var { isFinite } = Number;
var { imul } = Math;
var toText = String;
var toNumber = Number;
var { now } = Date;
var ErrorConstructor = Error;
var TypeErrorConstructor = TypeError;
var PromiseConstructor = Promise;
var RangeErrorConstructor = RangeError;
var ArrayConstructor = Array;
var Bytes = Uint8Array;
var objectPrototype = Object.prototype;
var arrayPrototype = Array.prototype;
var promisePrototype = Promise.prototype;
var datePrototype = Date.prototype;
var errorPrototype = Error.prototype;
function uncurry(method) {
	return (receiver, ...rest) => apply(method, receiver, rest);
}
function getterOf(prototype, property) {
	const getter = Object.getOwnPropertyDescriptor(prototype, property)?.get;
	if (getter === void 0) throw new ErrorConstructor("A built-in getter is missing.");
	return (receiver) => apply(getter, receiver, []);
}
var isPrototype = uncurry(Object.prototype.isPrototypeOf);
var isPrototypeOf = (prototype, value) => isPrototype(prototype, value);
var describeKind = uncurry(Object.prototype.toString);
var charCodeAt = uncurry(String.prototype.charCodeAt);
var isWellFormed = uncurry(String.prototype.isWellFormed);
var includes = uncurry(String.prototype.includes);
var slice = uncurry(String.prototype.slice);
var startsWith = uncurry(String.prototype.startsWith);
var endsWith = uncurry(String.prototype.endsWith);
var indexOf = uncurry(String.prototype.indexOf);
String.prototype.padEnd;
var forEachOfMap = uncurry(Map.prototype.forEach);
var forEachOfSet = uncurry(Set.prototype.forEach);
var isoText = uncurry(Date.prototype.toISOString);
var timeOf = uncurry(Date.prototype.getTime);
var isInvalidDate = (date) => !isFinite(timeOf(date));
var toIsoText = (date) => isInvalidDate(date) ? "Invalid Date" : isoText(date);
Promise.prototype.then;
var typedArrayName = getterOf(getPrototypeOf(Uint8Array.prototype), Symbol.toStringTag);
var typedArrayLength = getterOf(getPrototypeOf(Uint8Array.prototype), "length");
var offsetOf = getterOf(getPrototypeOf(Uint8Array.prototype), "byteOffset");
var arrayBufferLengthOf = getterOf(ArrayBuffer.prototype, "byteLength");
function asBytes(value) {
	if (typedArrayName(value) === "Uint8Array") return value;
	try {
		arrayBufferLengthOf(value);
	} catch {
		return;
	}
	return new Bytes(value);
}
function lengthOf(array) {
	return typedArrayLength(array);
}
var weakGet = uncurry(WeakMap.prototype.get);
var weakSet = uncurry(WeakMap.prototype.set);
function privateTable() {
	const table = new WeakMap();
	return {
		get: (key) => weakGet(table, key),
		set: (key, value) => {
			weakSet(table, key, value);
		}
	};
}
function list() {
	return setPrototypeOf([], null);
}
function listOfLength(length) {
	return setPrototypeOf(new ArrayConstructor(length), null);
}
function asArray(elements) {
	return setPrototypeOf(elements, arrayPrototype);
}
function writeWithBtoa() {
	return btoa(Array.from(this, (byte) => String.fromCodePoint(byte)).join(""));
}
function parseWithAtob(text) {
	const binary = atob(text);
	if (btoa(binary) !== text) throw new SyntaxError("This is not canonical base64.");
	return Bytes.from(binary, (character) => charCodeAt(character, 0));
}
var { fromBase64: parse = parseWithAtob } = Bytes;
var { toBase64: write$1 = writeWithBtoa } = Bytes.prototype;
var toBase64 = (bytes) => apply(write$1, offsetOf(bytes) === 0 ? bytes : new Bytes(bytes), []);
var STRICT = {
	__proto__: null,
	lastChunkHandling: "strict"
};
var PADDING = 61;
function bytesIn(text) {
	const { length } = text;
	let padding = 0;
	while (padding < 2 && charCodeAt(text, length - 1 - padding) === PADDING) padding += 1;
	return length / 4 * 3 - padding;
}
function fromBase64(text) {
	try {
		const bytes = apply(parse, Bytes, [text, STRICT]);
		return lengthOf(bytes) === bytesIn(text) ? bytes : void 0;
	} catch {
		return;
	}
}
var LANES = 4;
var DIGITS_PER_LANE = 6;
var DIGITS = "0123456789abcdefghijklmnopqrstuv";
var RUN_LENGTH_MAX = 39;
function laneOf(text, lane) {
	let hash = lane + 1;
	for (let index = 0; index <= text.length; index += 1) {
		const unit = index < text.length ? charCodeAt(text, index) : text.length;
		hash = imul(hash ^ unit, 2654435761 + lane * 1013904242);
		hash = imul(hash ^ hash >>> 15, 2246822507 + lane * 461845906);
		hash ^= hash >>> 13;
	}
	let digits = "";
	for (let place = 0; place < DIGITS_PER_LANE; place += 1) {
		const digit = hash >>> 5 * place & 31;
		digits += slice(DIGITS, digit, digit + 1);
	}
	return digits;
}
function callKeyOf(run, path) {
	let key = `${slice(run, 0, RUN_LENGTH_MAX)}-`;
	for (let lane = 0; lane < LANES; lane += 1) key += laneOf(`${run} ${path}`, lane);
	return key;
}
var operands = privateTable();
function makeOperand(kind, texts) {
	const operand = freeze({
		__proto__: null,
		kind
	});
	operands.set(operand, {
		kind,
		texts
	});
	return operand;
}
function operandOf(value) {
	return operands.get(value);
}
var types = privateTable();
function define(target, property, value) {
	defineProperty(target, property, {
		__proto__: null,
		value,
		writable: true,
		configurable: true,
		enumerable: false
	});
}
function withCode(error, code, message) {
	define(error, "message", message);
	define(error, "code", code);
	return error;
}
function asThrown(error, name, message, code) {
	define(error, "name", name);
	define(error, "message", message);
	if (code !== void 0) define(error, "code", code);
	return error;
}
function asRefusal(error, type, detail) {
	types.set(error, type);
	return withCode(error, type, detail);
}
function refusal(type, detail) {
	return asRefusal(new ErrorConstructor(detail), type, detail);
}
var VALUE_LENGTH_MAX = 16777216;
var DEPTH_MAX$1 = 500;
var PATH_LENGTH_MAX = 200;
var mapPrototype = Map.prototype;
var setPrototype = Set.prototype;
function problem(what, isTooLarge = false) {
	return {
		what,
		path: "",
		isTooLarge
	};
}
function tooDeep(value) {
	return problem(refersToItself(value, list()) ? "refers to itself" : `is nested more than ${toText(DEPTH_MAX$1)} levels deep`);
}
function refersToItself(value, ancestors) {
	if (typeof value !== "object" || value === null || ancestors.length > DEPTH_MAX$1) return false;
	for (let index = 0; index < ancestors.length; index += 1) if (ancestors[index] === value) return true;
	const depth = ancestors.length;
	ancestors[depth] = value;
	const names = keys(value);
	for (let index = 0; index < names.length; index += 1) {
		const child = value[names[index] ?? ""];
		if (refersToItself(child, ancestors)) return true;
	}
	ancestors.length = depth;
	return false;
}
function problemOfPrimitive(value, search) {
	switch (typeof value) {
		case "string":
			search.length += value.length + 2;
			return;
		case "number":
			search.length += 8;
			if (isFinite(value)) return void 0;
			return problem(`is ${toText(value)}, a number that JSON does not have: use null or a string`);
		case "bigint": return problem("is a BigInt, which JSON does not have: use a number or a string");
		case "symbol": return problem("is a symbol, which cannot leave the function");
		case "function": return problem("is a function, which cannot leave the function");
		default:
			search.length += 5;
			return;
	}
}
function inspectInstance(value, search) {
	if (isPrototypeOf(promisePrototype, value)) return problem("is a promise: await it first");
	if (isPrototypeOf(mapPrototype, value)) return problem("is a Map, which JSON does not have: use Object.fromEntries(map) or [...map]");
	if (isPrototypeOf(setPrototype, value)) return problem("is a Set, which JSON does not have: use [...set]");
	const bytes = asBytes(value);
	if (bytes !== void 0) {
		search.needsCopy = true;
		search.length += lengthOf(bytes) * 4 / 3 + 16;
		return "bytes";
	}
	const name = typedArrayName(value);
	if (name !== void 0) return problem(`is a ${toText(name)}: use Array.from(it), or a Uint8Array for bytes`);
	if (isPrototypeOf(datePrototype, value)) return isInvalidDate(value) ? problem("is an Invalid Date, which JSON would write as null") : void 0;
	if (toJsonOf(value) !== void 0) return void 0;
	if (isPrototypeOf(errorPrototype, value)) return problem("is an Error, which JSON would write as {}: use its message");
	return problemOfKind(value);
}
function problemOfKind(value) {
	const kind = describeKind(value);
	switch (kind) {
		case "[object Object]":
		case "[object Boolean]":
		case "[object String]": return;
		case "[object Number]": return isFinite(value.valueOf()) ? void 0 : problem("is a Number that JSON would write as null");
		case "[object RegExp]": return problem("is a RegExp, which JSON would write as {}: use its source");
		default:
			if (keys(value).length > 0) return void 0;
			return problem(`is of the kind ${slice(kind, 8, kind.length - 1)}, which JSON would write as {}`);
	}
}
function toJsonOf(value) {
	const { toJSON } = value;
	return typeof toJSON === "function" ? toJSON : void 0;
}
function problemOfElements(value, depth, search) {
	for (let index = 0; index < value.length; index += 1) {
		const found = findProblem(value[index], depth, search);
		if (found !== void 0) {
			found.path = `[${toText(index)}]${found.path}`;
			return found;
		}
	}
}
function problemOfProperties(value, depth, search) {
	const names = keys(value);
	for (let index = 0; index < names.length; index += 1) {
		const name = names[index] ?? "";
		search.length += name.length + 3;
		const found = findProblem(value[name], depth, search);
		if (found !== void 0) {
			found.path = `.${name}${found.path}`;
			return found;
		}
	}
}
function findProblem(value, depth, search, isReplaced = false) {
	if (typeof value !== "object" || value === null) return problemOfPrimitive(value, search);
	search.length += 2;
	if (search.length > VALUE_LENGTH_MAX) return problem("is larger than 16 MB", true);
	if (depth > DEPTH_MAX$1) return tooDeep(value);
	if (isArray(value)) return problemOfElements(value, depth + 1, search);
	const prototype = getPrototypeOf(value);
	if (prototype === null && operandOf(value) !== void 0) return problem("is made by cloud.lattice: join it into a key with cloud.merge");
	if (prototype !== objectPrototype && prototype !== null) {
		const found = inspectInstance(value, search);
		if (found !== void 0) return found === "bytes" ? void 0 : found;
	}
	if (!isReplaced && toJsonOf(value) !== void 0) {
		if (prototype !== datePrototype) search.needsCopy = true;
		return;
	}
	return problemOfProperties(value, depth + 1, search);
}
function copyArray(value, search, depth) {
	const copy = list();
	for (let index = 0; index < value.length; index += 1) copy[index] = copyPlain(value[index], search, depth);
	return copy;
}
function copyObject(value, search, depth) {
	const copy = { __proto__: null };
	const names = keys(value);
	for (let index = 0; index < names.length; index += 1) {
		const name = names[index] ?? "";
		copy[name] = copyPlain(value[name], search, depth);
	}
	return copy;
}
function copyPlain(value, search, depth, isReplaced = false) {
	if (typeof value !== "object" || value === null) return value;
	if (isArray(value)) return copyArray(value, search, depth + 1);
	const bytes = asBytes(value);
	if (bytes !== void 0) return {
		__proto__: null,
		$bytes: toBase64(bytes)
	};
	if (isReplaced || toJsonOf(value) === void 0) return copyObject(value, search, depth + 1);
	const replaced = value.toJSON("");
	const found = findProblem(replaced, depth + 1, search, true);
	if (found !== void 0) fail("What toJSON gives", found);
	return copyPlain(replaced, search, depth + 1, true);
}
function fail(subject, { what, path, isTooLarge }) {
	if (isTooLarge) throw refusal("value-too-large", `${subject} ${what}.`);
	throw new TypeErrorConstructor(`${subject}${path === "" || path.length > PATH_LENGTH_MAX ? "" : ` at ${path}`} ${what}.`);
}
function encode(subject, value) {
	if (value === void 0) return void 0;
	const search = {
		length: 0,
		needsCopy: false
	};
	const found = findProblem(value, 0, search);
	if (found !== void 0) fail(subject, found);
	const text = stringify(search.needsCopy ? copyPlain(value, search, 0) : value);
	if (text.length > VALUE_LENGTH_MAX) fail(subject, problem("is larger than 16 MB", true));
	return text;
}
var OUT_OF_MEMORY = "Array buffer allocation failed";
var leafMark = "";
var takeLeaf = () => "";
function leafAt(value, marked) {
	try {
		return takeLeaf(value, toNumber(slice(marked, leafMark.length)));
	} catch (error) {
		throw new RangeErrorConstructor(error.message === OUT_OF_MEMORY ? OUT_OF_MEMORY : "Maximum call stack size exceeded");
	}
}
function valueOfLeaf(leaf) {
	if (typeof leaf === "string" || typedArrayName(leaf) === "Uint8Array") return leaf;
	const length = lengthOf(leaf);
	const numbers = listOfLength(length);
	for (let index = 0; index < length; index += 1) numbers[index] = leaf[index];
	return asArray(numbers);
}
function asBytesObject(value, names) {
	if (names.length !== 1 || names[0] !== "$bytes") return void 0;
	const { $bytes: text } = value;
	return typeof text === "string" ? fromBase64(text) : void 0;
}
function revive(value, outlined) {
	if (outlined !== void 0 && typeof value === "string" && startsWith(value, leafMark)) return valueOfLeaf(leafAt(outlined, value));
	if (typeof value !== "object" || value === null) return value;
	if (isArray(value)) {
		const elements = value;
		for (let index = 0; index < elements.length; index += 1) elements[index] = revive(elements[index], outlined);
		return elements;
	}
	const record = value;
	const names = keys(record);
	for (let index = 0; index < names.length; index += 1) {
		const name = names[index] ?? "";
		record[name] = revive(record[name], outlined);
	}
	return asBytesObject(record, names) ?? record;
}
var BYTES_START = "{\"$bytes\":\"";
var BYTES_END = "\"}";
function asBytesText(text) {
	if (!startsWith(text, BYTES_START) || !endsWith(text, BYTES_END)) return void 0;
	return fromBase64(slice(text, 11, text.length - 2));
}
function decode(text) {
	if (text[0] === "#") {
		const space = indexOf(text, " ");
		return revive(parse$1(slice(text, space)), toNumber(slice(text, 1, space)));
	}
	const bytes = asBytesText(text);
	if (bytes !== void 0) return bytes;
	const value = parse$1(text);
	return includes(text, "\"$bytes\"") ? revive(value) : value;
}
var LENGTH_MAX = 5e3;
var DEPTH_MAX = 20;
var PLATFORM_FRAMES = ["stormglass:", "<isolated-vm"];
function readText(value, property) {
	try {
		const text = value[property];
		return typeof text === "string" ? text : "";
	} catch {
		return "";
	}
}
function isError(value) {
	return isPrototypeOf(errorPrototype, value);
}
var isFull = (output) => output.text.length > LENGTH_MAX;
function stackOf(error) {
	const name = readText(error, "name");
	const message = readText(error, "message");
	const stack = readText(error, "stack");
	let text = message === "" ? name : `${name}: ${message}`;
	let start = indexOf(stack, "\n    at ");
	while (start !== -1) {
		const next = indexOf(stack, "\n", start + 1);
		const line = slice(stack, start, next === -1 ? stack.length : next);
		if (!includes(line, PLATFORM_FRAMES[0]) && !includes(line, PLATFORM_FRAMES[1])) text += line;
		start = next;
	}
	return text;
}
function writeError(output, error) {
	output.text += stackOf(error);
	const { cause, errors } = error;
	const names = keys(error);
	let isOpen = false;
	for (let index = 0; index < names.length && !isFull(output); index += 1) {
		const name = names[index] ?? "";
		if (name === "cause" || name === "errors" || name === "stack" || name === "message") continue;
		output.text += `${isOpen ? "," : " {"}${stringify(name)}:`;
		write(output, error[name]);
		isOpen = true;
	}
	if (isOpen) output.text += "}";
	if (isArray(errors)) for (let index = 0; index < errors.length && !isFull(output); index += 1) {
		output.text += `\n  [${toText(index)}] `;
		write(output, errors[index]);
	}
	if (cause === void 0) return;
	output.text += "\nCaused by ";
	write(output, cause);
}
function writeElements(output, elements) {
	output.text += "[";
	for (let index = 0; index < elements.length && !isFull(output); index += 1) {
		if (index > 0) output.text += ",";
		write(output, elements[index]);
	}
	output.text += "]";
}
function writeMap(output, map) {
	let size = 0;
	const inside = {
		text: "",
		ancestors: output.ancestors
	};
	forEachOfMap(map, (value, key) => {
		size += 1;
		if (isFull(inside)) return;
		if (size > 1) inside.text += ",";
		write(inside, key);
		inside.text += " => ";
		write(inside, value);
	});
	output.text += `Map(${toText(size)}) {${inside.text}}`;
}
function writeSet(output, set) {
	let size = 0;
	const inside = {
		text: "",
		ancestors: output.ancestors
	};
	forEachOfSet(set, (value) => {
		size += 1;
		if (isFull(inside)) return;
		if (size > 1) inside.text += ",";
		write(inside, value);
	});
	output.text += `Set(${toText(size)}) {${inside.text}}`;
}
function writeProperties(output, value) {
	const names = keys(value);
	output.text += "{";
	for (let index = 0; index < names.length && !isFull(output); index += 1) {
		const name = names[index] ?? "";
		output.text += `${index > 0 ? "," : ""}${stringify(name)}:`;
		write(output, value[name]);
	}
	output.text += "}";
}
function classNameOf(value) {
	const prototype = getPrototypeOf(value);
	if (prototype === objectPrototype || prototype === null) return "";
	const { constructor } = value;
	const name = typeof constructor === "function" ? readText(constructor, "name") : "";
	return name === "Object" ? "" : name;
}
function writeObject(output, value) {
	if (isError(value)) {
		writeError(output, value);
		return;
	}
	if (isArray(value)) {
		writeElements(output, value);
		return;
	}
	const typed = typedArrayName(value);
	if (typed !== void 0) {
		const elements = value;
		output.text += `${toText(typed)}(${toText(elements.length)}) `;
		writeElements(output, elements);
		return;
	}
	if (isPrototypeOf(datePrototype, value)) {
		output.text += toIsoText(value);
		return;
	}
	const name = classNameOf(value);
	switch (describeKind(value)) {
		case "[object Map]":
			writeMap(output, value);
			return;
		case "[object Set]":
			writeSet(output, value);
			return;
		case "[object RegExp]":
			output.text += toText(value);
			return;
		case "[object URL]":
		case "[object URLSearchParams]":
			output.text += `${name} ${stringify(toText(value))}`;
			return;
		case "[object Headers]":
		case "[object FormData]":
			output.text += `${name} `;
			write(output, [...value]);
			return;
		case "[object Request]":
		case "[object Response]": {
			const { method, status, url } = value;
			output.text += `${name} ${stringify({
				method,
				status,
				url
			})}`;
			return;
		}
		case "[object ArrayBuffer]":
			output.text += `ArrayBuffer(${toText(arrayBufferLengthOf(value))})`;
			return;
		case "[object Promise]":
		case "[object WeakMap]":
		case "[object WeakSet]":
			output.text += `${name} {…}`;
			return;
		default:
			if (name !== "") output.text += `${name} `;
			writeProperties(output, value);
	}
}
function writeFunction(output, value) {
	const name = readText(value, "name");
	output.text += name === "" ? "[function]" : `[function ${name}]`;
}
function write(output, value) {
	switch (typeof value) {
		case "string":
			output.text += stringify(value.length > LENGTH_MAX ? slice(value, 0, LENGTH_MAX) : value);
			return;
		case "number":
			output.text += value === 0 && 1 / value < 0 ? "-0" : toText(value);
			return;
		case "bigint":
			output.text += `${toText(value)}n`;
			return;
		case "function":
			writeFunction(output, value);
			return;
		case "object":
			if (value !== null) break;
			output.text += "null";
			return;
		default:
			output.text += toText(value);
			return;
	}
	const { ancestors } = output;
	for (let index = 0; index < ancestors.length; index += 1) {
		if (ancestors[index] !== value) continue;
		output.text += "[Circular]";
		return;
	}
	if (ancestors.length >= DEPTH_MAX) {
		output.text += "…";
		return;
	}
	ancestors[ancestors.length] = value;
	writeObject(output, value);
	ancestors.length -= 1;
}
function inspect(value) {
	if (typeof value === "string") return value;
	const output = {
		text: "",
		ancestors: list()
	};
	try {
		write(output, value);
	} catch {
		return output.text === "" ? "[a value that cannot be shown]" : `${output.text}…`;
	}
	return output.text;
}
var SHORT = {
	s: "s",
	d: "d",
	i: "i",
	f: "f",
	j: "j",
	o: "o",
	O: "O",
	c: "c"
};
function convert(directive, value) {
	switch (directive) {
		case "c": return "";
		case "d":
		case "f":
		case "i": {
			if (typeof value === "symbol" || typeof value === "object") return "NaN";
			if (typeof value === "bigint") return `${toText(value)}n`;
			const number = toNumber(value);
			return toText(directive === "i" && isFinite(number) ? number - number % 1 : number);
		}
		default: return inspect(value);
	}
}
function format(values) {
	const pattern = values[0];
	let next = 0;
	let text = "";
	if (typeof pattern === "string" && values.length > 1) {
		next = 1;
		let done = 0;
		let at = indexOf(pattern, "%");
		while (at !== -1 && at + 1 < pattern.length) {
			const directive = pattern[at + 1];
			if (directive === "%") text += `${slice(pattern, done, at)}%`;
			else if (next < values.length && SHORT[directive] === directive) {
				text += slice(pattern, done, at) + convert(directive, values[next]);
				next += 1;
			} else {
				at = indexOf(pattern, "%", at + 1);
				continue;
			}
			done = at + 2;
			at = indexOf(pattern, "%", done);
		}
		text += slice(pattern, done, pattern.length);
	}
	for (let index = next; index < values.length && text.length <= LENGTH_MAX; index += 1) text += index === 0 ? inspect(values[index]) : ` ${inspect(values[index])}`;
	return text;
}
var TEXT_LENGTH_MAX = 4e3;
function shorten(text, length) {
	return text.length > length ? `${slice(text, 0, length)}…` : text;
}
var NOT_ASKED = "The platform could not be asked, perhaps because of deep recursion.";
var host;
function connectHost(calls) {
	host = calls;
}
function call(name) {
	if (host === void 0) throw refusal("internal", "The function is not connected.");
	return host[name];
}
function callHost(slot, operation, texts) {
	const values = list();
	values[0] = slot;
	values[1] = operation;
	for (let index = 0; index < texts.length; index += 1) values[index + 2] = texts[index];
	try {
		return apply(call("request"), void 0, values);
	} catch {
		throw refusal("internal", NOT_ASKED);
	}
}
function askPlaceholder(name) {
	try {
		return call("placeholder")(name);
	} catch {
		throw refusal("internal", NOT_ASKED);
	}
}
var pending = { __proto__: null };
var none = list();
function tail(reply) {
	const texts = list();
	for (let index = 1; index < reply.length; index += 1) texts[index - 1] = reply[index];
	return texts;
}
function one(text) {
	const texts = list();
	texts[0] = text;
	return texts;
}
function sendRequest(slot, operation, texts, read) {
	const reply = callHost(slot, operation, texts);
	return new PromiseConstructor((resolve, reject) => {
		const callSite = typeof reply === "number" ? new ErrorConstructor() : void 0;
		const answer = (tag, values) => {
			if (tag === "refused") {
				reject(asRefusal(callSite ?? new ErrorConstructor(), values[0] ?? "internal", values[1] ?? ""));
				return;
			}
			try {
				resolve(read(tag, values));
			} catch (error) {
				reject(error);
			}
		};
		if (typeof reply === "number") pending[reply] = {
			slot,
			resolve: answer
		};
		else if (reply === void 0) answer("done", none);
		else if (typeof reply === "string") answer("value", one(reply));
		else answer(reply[0], tail(reply));
	});
}
function answerTicket(ticket, tag, texts) {
	const waiting = pending[ticket];
	if (waiting === void 0) return;
	delete pending[ticket];
	waiting.resolve(tag, texts);
}
function decodeOptional(text) {
	return text === void 0 ? void 0 : decode(text);
}
var readOne = (_tag, texts) => decodeOptional(texts[0]);
var readAll = (tag, texts) => {
	const values = list();
	if (tag === "done") values[0] = void 0;
	for (let index = 0; index < texts.length; index += 1) values[index] = decodeOptional(texts[index]);
	return asArray(values);
};
var readNothing = () => void 0;
var readMessage = (tag, texts) => tag === "message" ? {
	from: texts[0] ?? "",
	message: decodeOptional(texts[1])
} : void 0;
var silencedSlot = -1;
function writeText(slot, level, text) {
	if (slot === silencedSlot) return;
	const line = shorten(text, TEXT_LENGTH_MAX);
	try {
		if (!call("log")(slot, level, line)) silencedSlot = slot;
	} catch {}
}
function writeLine(slot, level, values) {
	writeText(slot, level, format(values));
}
function finite(call, value) {
	if (typeof value === "number" && isFinite(value)) {
		const texts = list();
		texts[0] = value;
		return texts;
	}
	throw new TypeErrorConstructor(`${call} takes a finite number.`);
}
var ADDEND_MAX = 9007199254740991;
function addend(value) {
	const texts = finite("cloud.lattice.counter", value);
	const add = texts[0] ?? 0;
	if (add >= -9007199254740991 && add <= ADDEND_MAX) return texts;
	throw new TypeErrorConstructor("cloud.lattice.counter takes a number of at most 2^53 - 1.");
}
function encodeElement(subject, value) {
	const text = encode(subject, value);
	if (text === void 0) throw new TypeErrorConstructor(`${subject} is undefined.`);
	return text;
}
var set = freeze((elements) => {
	if (!isArray(elements)) throw new TypeErrorConstructor("cloud.lattice.set takes an array of elements.");
	const values = elements;
	const texts = list();
	for (let index = 0; index < values.length; index += 1) texts[index] = encodeElement(`Element ${toText(index)} of the set`, values[index]);
	return makeOperand("set", texts);
});
var map = freeze((fields) => {
	if (!(typeof fields === "object" && fields !== null && !isArray(fields) && asBytes(fields) === void 0 && describeKind(fields) === "[object Object]")) throw new TypeErrorConstructor("cloud.lattice.map takes an object of fields.");
	const names = keys(fields);
	const texts = list();
	for (let index = 0; index < names.length; index += 1) {
		const name = names[index] ?? "";
		texts[index * 2] = name;
		const value = fields[name];
		texts[index * 2 + 1] = encodeElement(`Field ${name} of the map`, value);
	}
	return makeOperand("map", texts);
});
var lattice = freeze({
	counter: freeze((add) => makeOperand("counter", addend(add))),
	set,
	map,
	max: freeze((max) => makeOperand("max", finite("cloud.lattice.max", max)))
});
var open = { __proto__: null };
function updatesOf(slot) {
	return open[slot] ??= {
		last: { __proto__: null },
		count: 0,
		onEnded: void 0
	};
}
var changing;
var ASYNC_CONTEXT = Symbol.for("stormglass.asyncContext");
function inAsyncContext(callback) {
	return PromiseConstructor[ASYNC_CONTEXT]?.bind(callback) ?? callback;
}
function callChange(key, change, value) {
	changing = key;
	try {
		return change(value);
	} finally {
		changing = void 0;
	}
}
async function inTurn(slot, key, update) {
	if (key === changing) throw new TypeErrorConstructor("cloud.update: a key cannot be updated inside its own change, which would wait for itself. Return the new value instead.");
	const updates = updatesOf(slot);
	const before = updates.last[key];
	const own = { next: void 0 };
	updates.last[key] = own;
	updates.count += 1;
	try {
		if (before !== void 0) await new PromiseConstructor((resolve) => before.next = resolve);
		return await update();
	} finally {
		if (own.next === void 0) delete updates.last[key];
		else own.next();
		updates.count -= 1;
		if (updates.count === 0) {
			delete open[slot];
			updates.onEnded?.();
		}
	}
}
var KEY_LENGTH_MAX = 1024;
var KEY_PAGE_SIZE_MAX = 1e3;
var TTL_MS_MAX = 31536e8;
var KEYS_PER_GET_MAX = 1e4;
var OPERAND_TEXTS_MAX = 2e4;
var HMAC_LENGTH_MAX = 16777216;
var NAME_LENGTH_MAX = 64;
var RUN_ID_LENGTH_MAX = 100;
var WARNINGS_MAX = 10;
var VALUES_PER_INVOKE_MAX = 1e3;
function checkKey(call, key) {
	let found = typeof key;
	if (typeof key === "string") {
		const hasLength = key.length > 0 && key.length <= KEY_LENGTH_MAX;
		if (hasLength && isWellFormed(key)) return;
		found = hasLength ? "one with half of a surrogate pair" : `one of ${toText(key.length)} characters`;
	}
	throw new TypeErrorConstructor(`${call}: a key is a non-empty string of at most ${toText(KEY_LENGTH_MAX)} characters; this is ${found}.`);
}
function texts(...values) {
	return values;
}
function encodeDefined(call, subject, value) {
	const text = encode(`${call}: ${subject}`, value);
	if (text !== void 0) return text;
	throw new TypeErrorConstructor(`${call}: ${subject} is undefined; use null, or cloud.delete(key).`);
}
var readingSlot;
async function endReading() {
	await void 0;
	readingSlot = void 0;
}
function isWithPrevious(slot) {
	if (readingSlot === slot) return true;
	readingSlot = slot;
	endReading();
	return false;
}
function getAll(slot, keys) {
	if (keys.length > KEYS_PER_GET_MAX) throw new TypeErrorConstructor(`cloud.get: these are ${toText(keys.length)} keys; at most ${toText(KEYS_PER_GET_MAX)} in one call.`);
	const wanted = list();
	for (let index = 0; index < keys.length; index += 1) {
		const key = keys[index];
		checkKey("cloud.get", key);
		wanted[index] = key;
	}
	return sendRequest(slot, isWithPrevious(slot) ? "get-too" : "get", wanted, readAll);
}
function merge(slot, key, value, options) {
	checkKey("cloud.merge", key);
	if (typeof options === "object" && options !== null && "ttlMs" in options) throw new TypeErrorConstructor("cloud.merge: a counter, set, map or maximum cannot expire. Only cloud.put takes ttlMs.");
	warnOfOptions(slot, "cloud.merge", options);
	const operand = operandOf(value);
	if (operand === void 0) throw new TypeErrorConstructor("cloud.merge: the second argument is made by cloud.lattice.counter, .set, .map or .max.");
	const values = list();
	values[0] = key;
	values[1] = operand.kind;
	if (operand.texts.length > OPERAND_TEXTS_MAX) {
		values[2] = stringify(operand.texts);
		return sendRequest(slot, "merge-many", values, readNothing);
	}
	for (let index = 0; index < operand.texts.length; index += 1) values[index + 2] = operand.texts[index] ?? "";
	return sendRequest(slot, "merge", values, readNothing);
}
function receive(slot, options) {
	warnOfOptions(slot, "cloud.recv", options, "timeoutMs");
	const { timeoutMs } = typeof options === "object" && options !== null ? options : {};
	if (timeoutMs !== void 0 && !(typeof timeoutMs === "number" && timeoutMs >= 0)) throw new TypeErrorConstructor("cloud.recv: timeoutMs is a number of milliseconds, 0 or more.");
	const values = list();
	if (timeoutMs !== void 0 && isFinite(timeoutMs)) values[0] = timeoutMs;
	return sendRequest(slot, "recv", values, readMessage);
}
function send(slot, to, message) {
	if (typeof to !== "string" || to === "") throw new TypeErrorConstructor("cloud.send: the first argument is the id of an invocation.");
	return sendRequest(slot, "send", texts(to, encodeDefined("cloud.send", "the message", message)), readNothing);
}
function optionsOf(call, options, first, second) {
	const input = options ?? {};
	const shape = `{ ${first}, ${second} }`;
	if (typeof input !== "object") throw new TypeErrorConstructor(`${call}: the options are an object, ${shape}.`);
	const names = keys(input);
	for (let index = 0; index < names.length; index += 1) {
		const name = names[index];
		if (name !== first && name !== second) throw new TypeErrorConstructor(`${call} has no option ${toText(name)}; it takes ${shape}.`);
	}
	return input;
}
var isCount = (value, max) => typeof value === "number" && value >= 1 && value <= max && value % 1 === 0;
var warned = list();
var warnedSlot = -1;
function warnOnce(slot, text) {
	if (warnedSlot !== slot) warned = list();
	warnedSlot = slot;
	if (warned.length >= WARNINGS_MAX) return;
	for (let other = 0; other < warned.length; other += 1) if (warned[other] === text) return;
	warned[warned.length] = text;
	writeText(slot, "warn", text);
}
var isOptions = (value) => typeof value === "object" && value !== null && !isArray(value) && !("getTime" in value);
function warnOfOptions(slot, call, options, known) {
	if (!isOptions(options)) {
		if (known !== void 0 && (options ?? void 0) !== void 0) warnOnce(slot, `${call} ignores its last argument, which is not an object, { ${known} }.`);
		return;
	}
	const names = keys(options);
	for (let index = 0; index < names.length; index += 1) {
		if (names[index] === known) continue;
		const remedy = known === void 0 ? "It has no options." : `Its only option is ${known}${known === "at" ? "" : ", in milliseconds"}.`;
		warnOnce(slot, `${call} ignores the option ${toText(names[index])}. ${remedy}`);
	}
}
function ttlOf(slot, call, options) {
	warnOfOptions(slot, call, options, "ttlMs");
	const ttlMs = typeof options === "object" && options !== null && "ttlMs" in options ? options.ttlMs : void 0;
	if (ttlMs === void 0 || isCount(ttlMs, TTL_MS_MAX)) return ttlMs;
	throw new TypeErrorConstructor(`${call}: ttlMs is a whole number of milliseconds, from 1 to 100 years.`);
}
function put(slot, key, value, options) {
	checkKey("cloud.put", key);
	const ttlMs = ttlOf(slot, "cloud.put", options);
	const text = encodeDefined("cloud.put", "the value", value);
	return sendRequest(slot, "put", ttlMs === void 0 ? texts(key, text) : [
		key,
		text,
		ttlMs
	], readNothing);
}
function update(slot, key, change, options) {
	checkKey("cloud.update", key);
	if (typeof change !== "function") throw new TypeErrorConstructor("cloud.update: the second argument is a function from the old value to the new one.");
	const ttlMs = ttlOf(slot, "cloud.update", options);
	const bound = inAsyncContext(change);
	return inTurn(slot, key, async () => {
		const before = await sendRequest(slot, "get-validated", texts(key), readOne);
		const after = await callChange(key, bound, before);
		await sendRequest(slot, "put-validated", [
			key,
			encodeDefined("cloud.update", "the new value", after),
			ttlMs
		], readNothing);
		return after;
	});
}
function putIfAbsent(slot, key, value, options) {
	checkKey("cloud.putIfAbsent", key);
	const ttlMs = ttlOf(slot, "cloud.putIfAbsent", options);
	const text = encodeDefined("cloud.putIfAbsent", "the value", value);
	return inTurn(slot, key, async () => {
		if (await sendRequest(slot, "get-validated", texts(key), readOne) !== void 0) return false;
		await sendRequest(slot, "put-validated", [
			key,
			text,
			ttlMs
		], readNothing);
		return true;
	});
}
function checkBound(subject, text) {
	if (typeof text === "string" && text.length <= KEY_LENGTH_MAX && isWellFormed(text)) return;
	throw new TypeErrorConstructor(`cloud.list: ${subject} is a well-formed string of at most ${toText(KEY_LENGTH_MAX)} characters.`);
}
function listKeys(slot, prefix, options) {
	checkBound("the prefix", prefix);
	const { after, limit } = optionsOf("cloud.list", options, "after", "limit");
	const start = after ?? "";
	checkBound("after", start);
	if (limit !== void 0 && !isCount(limit, KEY_PAGE_SIZE_MAX)) throw new TypeErrorConstructor(`cloud.list: limit is a whole number from 1 to ${toText(KEY_PAGE_SIZE_MAX)}.`);
	return sendRequest(slot, "list", [
		prefix,
		start,
		limit
	], readAll);
}
function get(slot, keys) {
	if (isArray(keys)) return getAll(slot, keys);
	checkKey("cloud.get", keys);
	return sendRequest(slot, isWithPrevious(slot) ? "get-too" : "get", texts(keys), readOne);
}
function sleep(slot, delayMs) {
	if (typeof delayMs === "number" && isFinite(delayMs) && delayMs >= 0) {
		const values = list();
		values[0] = delayMs;
		return sendRequest(slot, "sleep", values, readNothing);
	}
	throw new TypeErrorConstructor("cloud.sleep takes a number of milliseconds, 0 or more.");
}
function addCallee(values, call, name, given) {
	if (typeof name !== "string" || name === "" || name.length > NAME_LENGTH_MAX) throw new TypeErrorConstructor(`${call}: the first argument is the name of a function or a DAG.`);
	const parameters = typeof given === "object" && given !== null && !isArray(given) ? keys(given) : void 0;
	if (parameters === void 0 || parameters.length > VALUES_PER_INVOKE_MAX) throw new TypeErrorConstructor(`${call}: the second argument is an object with a value for each parameter.`);
	values[values.length] = name;
	for (let index = 0; index < parameters.length; index += 1) {
		const parameter = parameters[index] ?? "";
		const value = given[parameter];
		const text = encode(`${call}: ${parameter}`, value);
		if (text === void 0) continue;
		values[values.length] = parameter;
		values[values.length] = text;
	}
}
function askOrThrow(slot, operation, values) {
	const callSite = new ErrorConstructor();
	return sendRequest(slot, operation, values, (tag, reply) => {
		if (tag === "threw") throw asThrown(callSite, reply[0] ?? "", reply[1] ?? "", reply[2]);
		return readOne(tag, reply);
	});
}
function invoke(slot, name, given) {
	const values = list();
	addCallee(values, "cloud.invoke", name, given);
	return askOrThrow(slot, "invoke", values);
}
function startRun(slot, name, given, options) {
	if (!isOptions(options ?? {})) throw new TypeErrorConstructor("cloud.start: the third argument is an object, { at }, with a time as toISOString() gives it.");
	warnOfOptions(slot, "cloud.start", options, "at");
	const at = typeof options === "object" && options !== null && "at" in options ? options.at : void 0;
	if (at !== void 0 && (typeof at !== "string" || at === "")) throw new TypeErrorConstructor("cloud.start: at is a time in ISO 8601, as toISOString() gives it.");
	const values = list();
	values[0] = at ?? "";
	addCallee(values, "cloud.start", name, given);
	return askOrThrow(slot, "start", values);
}
function runIdOf(call, id) {
	if (typeof id === "string" && id !== "" && id.length <= RUN_ID_LENGTH_MAX) return id;
	throw new TypeErrorConstructor(`${call}: the first argument is the id of a run, as cloud.start and cloud.invocation.id give it.`);
}
function resume(slot, id, node, value) {
	const run = runIdOf("cloud.resume", id);
	if (typeof node !== "string" || node === "" || node.length > KEY_LENGTH_MAX) throw new TypeErrorConstructor("cloud.resume: the second argument is the id of a wait node.");
	return sendRequest(slot, "resume", texts(run, node, encode("cloud.resume: the value", value) ?? "null"), readNothing);
}
function resumeUrl(slot, node) {
	if (typeof node !== "string" || node.length > KEY_LENGTH_MAX) throw new TypeErrorConstructor("cloud.resumeUrl: the argument is the id of a wait node.");
	return askOrThrow(slot, "resumeUrl", texts(node));
}
function bytesOf(data) {
	if (ArrayBuffer.isView(data)) return new Bytes(data.buffer, data.byteOffset, data.byteLength);
	return data instanceof ArrayBuffer ? new Bytes(data) : void 0;
}
function hmac(slot, name, data, options) {
	placeholderOf("cloud.hmac", name);
	const bytes = typeof data === "string" ? void 0 : bytesOf(data);
	const text = bytes === void 0 ? data : toBase64(bytes);
	if (typeof text !== "string" || text.length > HMAC_LENGTH_MAX * (bytes ? 4 / 3 : 1)) throw new TypeErrorConstructor("cloud.hmac: the data is a string or bytes, of at most 16 MB.");
	const values = texts(toText(name), text, bytes ? "base64" : "text", stringify(options ?? {}));
	const callSite = new TypeErrorConstructor();
	return sendRequest(slot, "hmac", values, (tag, reply) => {
		if (tag === "hmac") return reply[0] ?? "";
		throw withCode(callSite, reply[0] ?? "", reply[1] ?? "");
	});
}
function placeholderOf(call, name) {
	const placeholder = typeof name === "string" ? askPlaceholder(name) : void 0;
	if (placeholder !== void 0) return placeholder;
	throw new TypeErrorConstructor(`${call}: the name of a secret starts with a letter or _ and has at most 64 letters, digits, _ and -.`);
}
function invocationAt(id, firstRun) {
	const start = indexOf(id, "#") + 1;
	const idEnd = indexOf(id, ".", start);
	const attemptEnd = indexOf(id, ".", idEnd + 1);
	let node = "";
	let retry = 0;
	let isInRetry = false;
	for (let index = attemptEnd + 1; index < id.length; index += 1) {
		const character = slice(id, index, index + 1);
		if (character === "~") isInRetry = true;
		else if (isInRetry && character >= "0" && character <= "9") retry = retry * 10 + toNumber(character);
		else {
			isInRetry = false;
			retry = 0;
			node += character;
		}
	}
	const mark = indexOf(id, "~", start);
	const run = slice(id, start, mark === -1 || mark > idEnd ? idEnd : mark);
	return {
		id: run,
		node,
		attempt: toNumber(slice(id, idEnd + 1, attemptEnd)),
		retry,
		get key() {
			return callKeyOf(firstRun ?? run, node);
		}
	};
}
function makeCloud(slot, id, firstRun) {
	return {
		id,
		invocation: invocationAt(id, firstRun),
		lattice,
		get: (keys, options) => {
			warnOfOptions(slot, "cloud.get", options);
			return get(slot, keys);
		},
		siblings: (key, options) => {
			checkKey("cloud.siblings", key);
			warnOfOptions(slot, "cloud.siblings", options);
			return sendRequest(slot, isWithPrevious(slot) ? "siblings-too" : "siblings", texts(key), readAll);
		},
		list: (prefix = "", options) => listKeys(slot, prefix, options),
		put: (key, value, options) => put(slot, key, value, options),
		update: (key, change, options) => update(slot, key, change, options),
		putIfAbsent: (key, value, options) => putIfAbsent(slot, key, value, options),
		delete: (key, options) => {
			checkKey("cloud.delete", key);
			warnOfOptions(slot, "cloud.delete", options);
			return sendRequest(slot, "delete", texts(key), readNothing);
		},
		merge: (key, value, options) => merge(slot, key, value, options),
		flush: (options) => {
			warnOfOptions(slot, "cloud.flush", options);
			return sendRequest(slot, "flush", texts(), readNothing);
		},
		invoke: (name, values = {}, options) => {
			warnOfOptions(slot, "cloud.invoke", options);
			return invoke(slot, name, values);
		},
		start: (name, values = {}, options) => startRun(slot, name, values, options),
		send: (to, message, options) => {
			warnOfOptions(slot, "cloud.send", options);
			return send(slot, to, message);
		},
		recv: (options) => receive(slot, options),
		sleep: (delayMs, options) => {
			warnOfOptions(slot, "cloud.sleep", options);
			return sleep(slot, delayMs);
		},
		resume: (run, node, value) => resume(slot, run, node, value),
		cancel: (run) => sendRequest(slot, "cancel", texts(runIdOf("cloud.cancel", run)), readNothing),
		resumeUrl: (node) => resumeUrl(slot, node),
		secret: (name) => placeholderOf("cloud.secret", name),
		hmac: (name, data, options) => hmac(slot, name, data, options),
		log: (...values) => {
			writeLine(slot, "info", values);
		}
	};
}
function asText(value) {
	assert(typeof value === "string", "the bridge sends a text here");
	return value;
}
function asNumber(value) {
	assert(typeof value === "number", "the bridge sends a number here");
	return value;
}
function pairs(texts) {
	const fields = [];
	for (let index = 0; index < texts.length; index += 2) fields.push([must(texts[index], "a name"), must(texts[index + 1], "every name has a value")]);
	return fields;
}
function parseOperand(kind, content) {
	switch (kind) {
		case "counter": return {
			kind,
			add: asNumber(content[0])
		};
		case "max": return {
			kind,
			max: asNumber(content[0])
		};
		case "set": return {
			kind,
			elements: content.map(asText)
		};
		default:
			assert(kind === "map", "the bridge knows four kinds of lattice");
			return {
				kind: "map",
				fields: pairs(content.map(asText))
			};
	}
}
function parseFetch([method, url, redirect, headers, body, encoding]) {
	const lines = asText(headers).split("\n").slice(1);
	return {
		method: asText(method),
		url: asText(url),
		headers: pairs(lines).map(([name, value]) => [name, value]),
		body: body === void 0 ? void 0 : asText(body),
		isBase64Encoded: encoding === "base64",
		redirect: redirect === "manual" || redirect === "error" ? redirect : "follow"
	};
}
function fetchedTexts(outcome) {
	if (outcome.type === "error") return [
		"error",
		outcome.code,
		outcome.message
	];
	const { body, ...head } = outcome;
	return [
		"response",
		JSON.stringify(head),
		body
	];
}
function parsePut([key, value, ttlMs]) {
	const put = {
		type: "put",
		key: asText(key),
		value: asText(value)
	};
	return ttlMs === void 0 ? put : {
		...put,
		ttlMs: asNumber(ttlMs)
	};
}
function parseRequest(type, values) {
	switch (type) {
		case "get": return {
			type,
			keys: values.map(asText)
		};
		case "get-too": return {
			type: "get",
			keys: values.map(asText),
			isWithPrevious: true
		};
		case "get-validated": return {
			type: "get",
			keys: [asText(values[0])],
			isValidated: true
		};
		case "siblings-too": return {
			type: "siblings",
			key: asText(values[0]),
			isWithPrevious: true
		};
		case "siblings":
		case "delete": return {
			type,
			key: asText(values[0])
		};
		case "list": return {
			type,
			prefix: asText(values[0]),
			after: values[1] === "" ? void 0 : asText(values[1]),
			limit: asNumber(values[2] ?? 100)
		};
		case "put": return parsePut(values);
		case "put-validated": return {
			...parsePut(values),
			isValidated: true
		};
		case "merge": return {
			type,
			key: asText(values[0]),
			operand: parseOperand(values[1], values.slice(2))
		};
		case "merge-many": {
			const content = JSON.parse(asText(values[2]));
			assert(Array.isArray(content), "the bridge sends an array here");
			return {
				type: "merge",
				key: asText(values[0]),
				operand: parseOperand(values[1], content)
			};
		}
		case "flush": return { type };
		case "invoke": return {
			type,
			name: asText(values[0]),
			values: new Map(pairs(values.slice(1).map(asText)))
		};
		case "start": {
			const [at = "", name = "", ...named] = values.map(asText);
			return {
				type,
				name,
				values: new Map(pairs(named)),
				...at !== "" && { at }
			};
		}
		case "resume": return {
			type,
			run: asText(values[0]),
			node: asText(values[1]),
			value: asText(values[2])
		};
		case "cancel": return {
			type,
			run: asText(values[0])
		};
		case "resumeUrl": return {
			type,
			node: asText(values[0])
		};
		case "sleep": return {
			type,
			delayMs: asNumber(values[0])
		};
		case "send": return {
			type,
			to: asText(values[0]),
			message: asText(values[1])
		};
		case "fetch": return {
			type,
			id: asNumber(values[0]),
			request: parseFetch(values.slice(1))
		};
		case "hmac": return {
			type,
			secret: asText(values[0]),
			text: asText(values[1]),
			...values[2] === "base64" && { isBase64Encoded: true },
			...values[3] !== void 0 && { options: asText(values[3]) }
		};
		case "abort": return {
			type,
			id: asNumber(values[0])
		};
		case "recv": return {
			type,
			timeoutMs: values[0] === void 0 ? void 0 : asNumber(values[0])
		};
		default: throw new Error(`The bridge knows no operation ${String(type)}.`);
	}
}
function replyTexts(reply) {
	switch (reply.status) {
		case "values": return ["values", ...reply.values];
		case "message": return [
			"message",
			reply.from,
			reply.message
		];
		case "signed": return reply.outcome.type === "hmac" ? ["hmac", reply.outcome.hex] : fetchedTexts(reply.outcome);
		case "fetched": return fetchedTexts(reply.outcome);
		case "threw": return [
			"threw",
			reply.error.name,
			reply.error.message,
			reply.error.code
		];
		case "refused": return [
			"refused",
			reply.failure.type,
			reply.failure.detail
		];
		default: return ["done"];
	}
}
function directReply(reply) {
	if (reply.status === "values" && reply.values.length === 1) return reply.values[0];
	if (reply.status === "done" || reply.status === "none") return void 0;
	return replyTexts(reply);
}
var doneOr = (failure) => failure === void 0 ? { status: "done" } : {
	status: "refused",
	failure
};
var decoded = (values) => Object.fromEntries(Array.from(values, ([port, text]) => [port, decode(text)]));
var MemoryCall = class {
	#options;
	#mail = [];
	#receivers = new Set();
	constructor(options) {
		this.#options = options;
	}
	log(level, text) {
		const { log } = this.#options.given;
		if (log === void 0) process.stderr.write(`${text}\n`);
		else log(level, text);
	}
	answer(request) {
		const { keys } = this.#options;
		switch (request.type) {
			case "get": return {
				status: "values",
				values: request.keys.map((key) => keys.get(key))
			};
			case "siblings": return {
				status: "values",
				values: [keys.get(request.key)].filter((value) => value)
			};
			case "list": return {
				status: "values",
				values: keys.list(request.prefix, request.after, request.limit).map((name) => JSON.stringify(name))
			};
			case "put":
			case "merge":
			case "delete": return doneOr(keys.write(request));
			case "invoke": return this.#invoke(request);
			case "start": return this.#start(request);
			case "resume": {
				const { run: id, node, value } = request;
				this.#options.given.resumed?.push({
					id,
					node,
					value: decode(value)
				});
				return { status: "done" };
			}
			case "cancel":
				this.#options.given.cancelled?.push(request.run);
				return { status: "done" };
			case "send": return this.#send(request);
			case "recv": return this.#receive(request.timeoutMs);
			case "sleep": return new Promise((resolve) => setTimeout(resolve, request.delayMs, { status: "done" }));
			case "resumeUrl": {
				const url = `http://localhost/resume/${encodeURIComponent(request.node)}`;
				return {
					status: "values",
					values: [JSON.stringify(url)]
				};
			}
			case "hmac": return this.#sign(request);
			case "flush":
			case "fetch":
			case "abort": return { status: "done" };
			default: return request;
		}
	}
	async #invoke({ name, values }) {
		const { given, cloudOf } = this.#options;
		const callee = new Map(Object.entries(given.functions ?? {})).get(name);
		if (callee === void 0) return doneOr({
			type: "function-not-found",
			detail: `This test has no function ${name}. Pass it as testCloud({ functions: { ${name} } }).`
		});
		const { keys, keep } = this.#options.keys.fork();
		const deferred = {
			started: [],
			resumed: [],
			cancelled: []
		};
		try {
			const result = encode("The result", await callee(decoded(values), cloudOf(keys, deferred)));
			const failure = keep();
			if (failure !== void 0) return doneOr(failure);
			given.started?.push(...deferred.started);
			given.resumed?.push(...deferred.resumed);
			given.cancelled?.push(...deferred.cancelled);
			return {
				status: "values",
				values: [result]
			};
		} catch (thrown) {
			const error = thrown instanceof Error ? thrown : new Error(String(thrown));
			const code = "code" in error && typeof error.code === "string" ? error.code : void 0;
			return {
				status: "threw",
				error: {
					name: error.name,
					message: error.message,
					stack: "",
					code
				}
			};
		}
	}
	#start({ name, values, at }) {
		if (at !== void 0 && msOfIsoTime(at) === void 0) return doneOr({
			type: "invalid-request",
			detail: "cloud.start: at is a time in ISO 8601."
		});
		const id = `s${randomUUID().replaceAll("-", "").slice(0, 18)}`;
		this.#options.given.started?.push({
			id,
			name,
			values: decoded(values),
			...at && { at }
		});
		return {
			status: "values",
			values: [JSON.stringify(id)]
		};
	}
	#send({ to, message }) {
		if (to !== this.#options.id) return doneOr({
			type: "receiver-gone",
			detail: "In a test, only cloud.id receives messages."
		});
		const [receiver] = this.#receivers;
		if (receiver === void 0) this.#mail.push(message);
		else receiver(message);
		return { status: "done" };
	}
	#receive(timeoutMs) {
		const from = this.#options.id;
		const waiting = this.#mail.shift();
		if (waiting !== void 0) return {
			status: "message",
			from,
			message: waiting
		};
		return new Promise((resolve) => {
			const end = (message) => {
				clearTimeout(timer);
				this.#receivers.delete(end);
				resolve(message === void 0 ? { status: "none" } : {
					status: "message",
					from,
					message
				});
			};
			const timer = timeoutMs === void 0 ? void 0 : setTimeout(() => end(), timeoutMs);
			this.#receivers.add(end);
		});
	}
	#sign({ secret, text, isBase64Encoded, options }) {
		const value = new Map(Object.entries(this.#options.given.secrets ?? {})).get(secret);
		if (value === void 0) return {
			status: "signed",
			outcome: {
				type: "error",
				code: "secret-not-found",
				message: `This test has no secret ${secret}. Pass it as testCloud({ secrets: { ${secret} } }).`
			}
		};
		const settings = hmacSettings(secret, value, options);
		if (typeof settings === "string") return {
			status: "signed",
			outcome: {
				type: "error",
				code: "fetch-failed",
				message: settings
			}
		};
		const { algorithm, key, keyEncoding, encoding } = settings;
		return {
			status: "signed",
			outcome: {
				type: "hmac",
				hex: createHmac(algorithm, Buffer.from(key, keyEncoding)).update(text, isBase64Encoded === true ? "base64" : "utf8").digest(encoding)
			}
		};
	}
};
var WRITER = "test";
var MemoryKeys = class MemoryKeys {
	#entries = new Map();
	#count = 0;
	#journal;
	get(key) {
		const capsule = this.#held(key);
		return capsule && valueOf(capsule);
	}
	list(prefix, after, limit) {
		return [...this.#entries.keys()].filter((key) => key.startsWith(prefix) && compareTexts(key, after ?? "") > 0).filter((key) => this.#held(key) !== void 0).toSorted(compareTexts).slice(0, limit);
	}
	write(write) {
		let failure;
		if (write.type === "put") failure = this.#put(write.key, write.value, write.ttlMs);
		else if (write.type === "merge") failure = this.#merge(write.key, write.operand);
		else this.#entries.delete(write.key);
		if (failure === void 0) this.#journal?.push(write);
		return failure;
	}
	#put(key, value, ttlMs) {
		const kind = this.#held(key)?.kind ?? "register";
		if (kind !== "register") return mismatchFailure(key, {
			held: kind,
			offered: "register"
		});
		const capsule = registerOf({
			...this.#stamp(),
			context: EMPTY_CLOCK,
			value
		});
		this.#entries.set(key, {
			capsule,
			expiresAtMs: ttlMs && Date.now() + ttlMs
		});
	}
	#merge(key, operand) {
		const held = this.#held(key);
		const merged = applyMerge(held, operand, this.#stamp());
		if (isMismatch(merged)) return mismatchFailure(key, merged.mismatch);
		this.#entries.set(key, { capsule: joinCopies(held, merged) });
	}
	fork() {
		const keys = new MemoryKeys();
		const writes = [];
		keys.#entries = new Map(this.#entries);
		keys.#count = this.#count;
		keys.#journal = writes;
		const keep = () => writes.map((write) => this.write(write)).find((failure) => failure);
		return {
			keys,
			keep
		};
	}
	#held(key) {
		const entry = this.#entries.get(key);
		return (entry?.expiresAtMs ?? Infinity) > Date.now() ? entry?.capsule : void 0;
	}
	#stamp() {
		this.#count += 1;
		const count = this.#count;
		return {
			writer: WRITER,
			counter: count,
			timestamp: count,
			dependencies: NO_DEPENDENCIES
		};
	}
};
var calls = new Map();
var lastTicket = 0;
var hostCalls = {
	request(slot, operation, ...values) {
		const reply = calls.get(slot)?.answer(parseRequest(operation, values));
		if (!(reply instanceof Promise)) return reply && directReply(reply);
		lastTicket += 1;
		const ticket = lastTicket;
		reply.then(replyTexts).then(([tag, ...texts]) => answerTicket(ticket, tag, texts));
		return ticket;
	},
	log(slot, level, text) {
		calls.get(slot)?.log(level, text);
		return true;
	},
	placeholder: (name) => NAME_PATTERN.test(name) ? unsignedPlaceholderOf(void 0, name) : void 0,
	settle: () => void 0
};
function cloudOver(keys, given) {
	const slot = calls.size + 1;
	const id = `test#run${slot}.1.test`;
	const cloudOf = (forked, deferred) => cloudOver(forked, {
		...given,
		...deferred
	});
	calls.set(slot, new MemoryCall({
		id,
		keys,
		given,
		cloudOf
	}));
	const cloud = makeCloud(slot, id);
	const placeholderOf = cloud.secret;
	const secrets = new Map(Object.entries(given.secrets ?? {}));
	return {
		...cloud,
		secret: (name) => secrets.get(name) ?? placeholderOf(name)
	};
}
function testCloud(options = {}) {
	connectHost(hostCalls);
	const keys = new MemoryKeys();
	for (const [key, given] of Object.entries(options.keys ?? {})) {
		const value = encode(`testCloud: the value of ${key}`, given);
		if (value !== void 0) keys.write({
			type: "put",
			key,
			value
		});
	}
	return cloudOver(keys, options);
}
export { testCloud };
