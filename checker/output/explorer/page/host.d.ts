// The explorer's page is type-checked without Node's types, so that it cannot use Node's modules. It imports types from modules that
// mention these three globals, so they are declared here.

interface ErrorConstructor {
  stackTraceLimit: number;
  captureStackTrace(target: object, called: unknown): void;
}

declare var process: { readonly cwd?: () => string } | undefined;

declare function setImmediate(callback: () => void): unknown;
