/** JSON values in the storage of a browser or an app, under a key prefix. */

/** The Web Storage interface, as of `localStorage`. */
export interface SyncStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
  key(index: number): string | null;
  readonly length: number;
}

/** The interface of React Native's `AsyncStorage`. */
export interface AsyncStorage {
  getItem(key: string): Promise<string | null | undefined>;
  setItem(key: string, value: string): Promise<unknown>;
  removeItem(key: string): Promise<unknown>;
  getAllKeys(): Promise<readonly string[]>;
}

function memoryArea(): SyncStorage {
  const map = new Map<string, string>();
  return {
    getItem: (key) => map.get(key) ?? null,
    setItem: (key, value) => void map.set(key, value),
    removeItem: (key) => void map.delete(key),
    key: (at) => [...map.keys()][at] ?? null,
    get length() {
      return map.size;
    },
  };
}

const put = (to: SyncStorage | AsyncStorage, key: string, text: string | null) =>
  text ? to.setItem(key, text) : to.removeItem(key);

/** Falls back to memory where the browser forbids storage (private mode, or a frame on a strict site). */
export class Store {
  readonly prefix: string;
  /** For asynchronous storage, its copy in memory. */
  readonly area = memoryArea();
  /** @internal For asynchronous storage: resolves once it is loaded and all changes so far are written. */
  settled: Promise<unknown> | undefined;
  /** Whether a value could not be saved. */
  hasFailed = false;
  /** @internal */
  onFailure?: () => void;
  private readonly backing?: AsyncStorage;
  private readonly unsaved = new Set<string>();

  constructor(storage: "localStorage" | "sessionStorage" | SyncStorage | AsyncStorage, prefix: string) {
    this.prefix = prefix;
    try {
      const found: SyncStorage | AsyncStorage = typeof storage === "string" ? globalThis[storage] : storage;
      if ("getAllKeys" in found) {
        this.backing = found;
        this.reload();
      } else {
        found.getItem("probe");
        this.area = found;
      }
    } catch {
      this.fail();
    }
  }

  private readonly fail = (): void => {
    this.hasFailed = true;
    this.onFailure?.();
  };

  /** @internal Copies asynchronous storage, which the app may have changed, to memory. */
  reload(): void {
    const { area, backing, prefix, unsaved } = this;
    if (!backing) return;
    const load = async () => {
      for (const key of new Set([...(await backing.getAllKeys()), ...this.keys("").map((key) => prefix + key)])) {
        const text = key.startsWith(prefix) && (await backing.getItem(key));
        if (!unsaved.has(key)) put(area, key, text || null);
      }
    };
    this.settled = Promise.resolve(this.settled).then(load).catch(this.fail);
  }

  private write(key: string, text: string | null): void {
    const { area, backing, unsaved } = this;
    try {
      put(area, key, text);
    } catch {
      this.fail();
    }
    if (!backing || unsaved.has(key)) return;
    unsaved.add(key);
    this.settled = this.settled?.then(() => unsaved.delete(key) && put(backing, key, area.getItem(key))).catch(this.fail);
  }

  get<T>(key: string): T | null {
    try {
      return JSON.parse(this.area.getItem(this.prefix + key) ?? "null");
    } catch {
      return null;
    }
  }

  /** If storage is full, the page keeps working and only loses this value on reload. */
  set(key: string, value: unknown): void {
    this.write(this.prefix + key, JSON.stringify(value));
  }

  remove(key: string): void {
    this.write(this.prefix + key, null);
  }

  /** Removes all keys that begin with `start`. */
  clear(start: string): void {
    for (const key of this.keys(start)) this.remove(key);
  }

  /** All keys that begin with `start`, without the store's own prefix. */
  keys(start: string): string[] {
    const all = Array.from({ length: this.area.length }, (_, at) => this.area.key(at) ?? "");
    return all.filter((key) => key.startsWith(this.prefix + start)).map((key) => key.slice(this.prefix.length));
  }
}
