// Draws that a seed repeats.

import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

export class Random {
  #seed;
  #draws = 0;

  constructor(seed) {
    this.#seed = seed;
  }

  /** A generator for a task that runs beside others, whose draws then do not depend on their pace. */
  of(task) {
    return new Random(`${this.#seed} ${task}`);
  }

  /** A whole number, both bounds included. */
  between(least, most) {
    const digest = createHash("sha256")
      .update(`${this.#seed} ${this.#draws++}`)
      .digest();
    return least + (digest.readUInt32BE() % (most - least + 1));
  }

  chance(percent) {
    return this.between(1, 100) <= percent;
  }

  pick(list) {
    return list[this.between(0, list.length - 1)];
  }

  shuffled(list) {
    const left = [...list];
    return list.map(() => left.splice(this.between(0, left.length - 1), 1)[0]);
  }

  /** Makes the day's times differ. Nothing depends on its length. */
  pause(mostMs) {
    return sleep(this.between(0, mostMs));
  }
}
