import { globalDispatcher, versionOfFetch } from '../../../../checker/async/http/undici.ts';

export interface Dispatcher {
  dispatch(options: object, handler: object): boolean;
}

const VERSION = versionOfFetch();

export const defaultAgent: Dispatcher = Object(globalDispatcher(VERSION));

/** Node.js does not export the class `Agent` of its own undici. */
export const createAgent = (options: object = {}): Dispatcher =>
  Reflect.construct(defaultAgent.constructor, [options]);

/** Does what undici's `setGlobalDispatcher` does. */
export const install = (dispatcher: Dispatcher): void =>
  void Reflect.set(globalThis, Symbol.for(`undici.globalDispatcher.${VERSION}`), dispatcher);

/** The options of `fetch` for a dispatcher. */
export const through = (dispatcher: Dispatcher): RequestInit => Object({ dispatcher });

/** Adds options to each request, as the function `request` of undici does with its own. */
export const adding = (options: object): Dispatcher => ({
  dispatch: (request, handler) => defaultAgent.dispatch({ ...request, ...options }, handler),
});
