import {
  ACTIVITY,
  CALLS,
  ENDS_LAST_WORK,
  ON_SIGNAL,
  PLACE,
  SIGNS,
  STOPS_SEARCH,
} from '../../../loading/shared-places.mjs';

let shared: Int32Array = new Int32Array(5);
let onNewPlace: (place: string) => void = () => {};
const numbers = new Map<string, number>();

/**
 * Records the running function of the model in shared memory, so that another thread can name a function that never returns.
 * @param newPlace receives the name of each function before its first call; the names are numbered from 1
 */
export function noteCalls(array: Int32Array<SharedArrayBuffer>, newPlace: typeof onNewPlace): void {
  shared = array;
  onNewPlace = newPlace;
}

/** Records the begin of a call. Returns the argument for `endCall`. */
export function beginCall(place: string): number {
  const outer = shared[PLACE]!;
  shared[CALLS]!++;
  shared[PLACE] = numbers.get(place) ?? newNumber(place);
  return outer;
}

export function endCall(outer: number): void {
  shared[PLACE] = outer;
}

/**
 * Says that a search was stopped by a signal, and that work follows for its report. The next signal ends this work, not the program.
 * @returns whether this signal has come, and the function that says that the work is done
 */
export function beginLastWork(): { readonly isEnded: () => boolean; readonly done: () => void } {
  const isOn =
    Atomics.compareExchange(shared, ON_SIGNAL, STOPS_SEARCH, ENDS_LAST_WORK) === STOPS_SEARCH;
  return {
    isEnded: () => isOn && Atomics.load(shared, ON_SIGNAL) !== ENDS_LAST_WORK,
    done: () => void Atomics.compareExchange(shared, ON_SIGNAL, ENDS_LAST_WORK, STOPS_SEARCH),
  };
}

/** Whether a function of a model or a spec is running, or their modules are being loaded. */
export const isCalling = (): boolean => shared[PLACE] !== 0;

/** Runs code that calls functions of a model or a spec, and records it under one name. */
export function noted<Result>(place: string, run: () => Result): Result {
  const outer = beginCall(place);
  try {
    return run();
  } finally {
    endCall(outer);
  }
}

/**
 * Records what the checker does from now on, so that another thread can show it if it takes long, and name it if it does not end in time.
 * @param activity such as `searching raft`; undefined if the checker waits
 */
export function nowIn(activity: string | undefined): void {
  shared[ACTIVITY] = activity === undefined ? 0 : (numbers.get(activity) ?? newNumber(activity));
  noteProgress();
}

/** Records that the present activity makes progress. */
export function noteProgress(): void {
  shared[SIGNS]!++;
}

function newNumber(place: string): number {
  const number = numbers.size + 1;
  numbers.set(place, number);
  onNewPlace(place);
  return number;
}
