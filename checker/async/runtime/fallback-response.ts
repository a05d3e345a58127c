/**
 * A `Response` for running async code under Holds in a browser. The native one reads its body in a later macrotask, for which Holds cannot
 * wait, because it runs the code synchronously.
 */

/** The bodies that were passed as strings. */
const bodies = new WeakMap<object, string>();

let subclass: typeof Response | undefined;

/**
 * The subclass returns a string body through the global `Promise`, as Node.js in effect does. It is created on demand, because Node.js
 * loads `Response` lazily.
 */
export function fallbackResponse(): typeof Response {
  subclass ??= createSubclass(Response);
  return subclass;
}

function createSubclass(Native: typeof Response): typeof Response {
  class Fallback extends Native {
    constructor(...[body, init]: ConstructorParameters<typeof Native>) {
      super(body, init);
      if (typeof body === 'string') bodies.set(this, body);
    }

    static override json(data: unknown, init?: ResponseInit): Response {
      const { headers } = Native.json(null, init);
      return new Fallback(JSON.stringify(data), { ...init, headers });
    }
  }
  const bodyReader = (name: 'text' | 'json', parse: (body: string) => unknown) =>
    function (this: Response) {
      const body = bodies.get(this);
      if (body === undefined) return Native.prototype[name].call(this);
      return Promise.resolve(body).then(parse);
    };
  Object.assign(Fallback.prototype, {
    text: bodyReader('text', String),
    json: bodyReader('json', JSON.parse),
  });
  return Object.defineProperty(Fallback, 'name', { value: Native.name });
}
