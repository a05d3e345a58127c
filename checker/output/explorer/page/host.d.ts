// The page is checked without Node's types, so that it cannot use Node's modules. The types that it imports come from modules that
// mention these three globals.

interface ErrorConstructor {
  stackTraceLimit: number;
  captureStackTrace(target: object, called: unknown): void;
}

declare var process: { readonly cwd?: () => string } | undefined;

declare function setImmediate(callback: () => void): unknown;
