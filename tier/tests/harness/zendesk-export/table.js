// Records that are made from their index when they are needed. Only those that a test changes are kept.

export const DAY = 86_400;
export const now = () => Math.floor(Date.now() / 1000);
export const iso = (seconds) => `${new Date(seconds * 1000).toISOString().slice(0, 19)}Z`;
export const secondsOf = (time) => Date.parse(time) / 1000;

/** Exports follow the last change and not the id, so each ten generated records come in reverse. */
const REVERSED = 10;

/** `make(index, stamp)` gives a record, and `stampAt(position)` the time of a position in the export, never falling. */
export function table({ count, idAt, indexOf, make, stampAt }) {
  const changed = new Map();
  const log = [];
  const views = new Map();
  const mirrored = (number) => {
    const start = number - (number % REVERSED);
    return Math.min(start + REVERSED, count) - 1 - (number - start);
  };
  const stampOf = (position) => (position < count ? stampAt(position) : log[position - count].stamp);
  return {
    length: count,
    idAt,
    indexOf,
    changed: (index) => changed.get(index)?.record,
    at: (index) => changed.get(index)?.record ?? make(index, stampAt(mirrored(index))),
    find(id) {
      const index = indexOf(Number(id));
      return Number.isInteger(index) && index >= 0 && index < this.length ? this.at(index) : undefined;
    },
    put(index, record) {
      changed.set(index, { record, position: count + log.length });
      log.push({ index, stamp: now() });
      this.length = Math.max(this.length, index + 1);
      views.clear();
    },
    /** The records whose index `keep` accepts, as a list that is remembered under `name` until the next change. */
    view(name, keep, compare) {
      if (!views.has(name)) {
        const indexes = Uint32Array.from({ length: this.length }, (_, index) => index).filter(keep);
        views.set(name, compare ? indexes.sort(compare) : indexes);
      }
      const indexes = views.get(name);
      return { length: indexes.length, at: (place) => this.at(indexes[place]) };
    },
    /** The first position in the export that is not before `time`. */
    positionAt(time) {
      let [low, high] = [0, count + log.length];
      while (low < high) {
        const middle = (low + high) >>> 1;
        if (stampOf(middle) < time) low = middle + 1;
        else high = middle;
      }
      return low;
    },
    /** Each record once, at its last change, from a position up to the time `until`. */
    *exported(from, until) {
      for (let position = from; position < count + log.length && stampOf(position) <= until; position++) {
        const index = position < count ? mirrored(position) : log[position - count].index;
        const isLatest = (changed.get(index)?.position ?? position) === position;
        if (isLatest) yield { position, stamp: stampOf(position), record: this.at(index) };
      }
    },
  };
}
