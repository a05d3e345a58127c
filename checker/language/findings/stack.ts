/**
 * Finds the user's own code in stack traces, so that errors and warnings can name a file and a line. It works under test runners, in
 * browsers, and in the CLI, which bundles Holds with the user's files.
 */

import type { SourceLocation, StackFrame } from './source-location.ts';

/** Finds the source of a position in the CLI's bundle, counted from 1. It returns undefined outside the user's code. */
type Locate = (line: number, column: number, inPackages?: boolean) => SourceLocation | undefined;

/** Undefined outside the CLI, where a test runner or tsx has already mapped the stacks. */
let locate: Locate | undefined;

/** Whether a line of the CLI's bundle belongs to one of the user's packages. Immutable.js is bundled with Holds instead. */
let isInUserPackage: ((line: number) => boolean) | undefined;

/** Declares that this program is a bundle. */
export function useSourceMap(locator: Locate, isInPackage: (line: number) => boolean): void {
  isInUserPackage = isInPackage;
  locate = locator;
}

/** The bundles of the modules that each task loads separately (`freshModules`), by their names in stacks. */
const otherBundles = new Map<string, Locate>();

export function useSourceMapOf(script: string, locator: Locate): void {
  otherBundles.set(script, locator);
}

/** Returns undefined also if this program is not a bundle. */
export const locationInBundle: Locate = (...position) => locate?.(...position);

const errorsWithPackages = new WeakSet<object>();

/** Makes `userFrames` count the packages in an error's stack as the user's code, because they are being checked. */
export function withPackageFrames<Thrown>(error: Thrown): Thrown {
  errorsWithPackages.add(Object(error));
  return error;
}

/** The calls in an error's stack that lie in the user's files, and not in Holds, packages or Node.js. The innermost comes first. */
export function userFrames(error: unknown): readonly StackFrame[] {
  return framesOf(error).flatMap((frame) => {
    const location = locationOf(frame, errorsWithPackages.has(Object(error)));
    if (location === undefined) return [];
    const name = functionName(frame.name);
    return [name === undefined ? location : { name, ...location }];
  });
}

/** The innermost call in the user's files or packages. If a package's source map names files that are not installed, only a name is known. */
export function innermostCall(
  error: unknown,
): SourceLocation | { readonly name: string | undefined } | undefined {
  for (const frame of framesOf(error)) {
    const location = locationOf(frame, true);
    if (location) return location;
    if (frame.script === ownScript() && isInUserPackage?.(frame.line))
      return { name: functionName(frame.name) };
  }
  return undefined;
}

/** Whether the innermost call in a stack, apart from those in built-in functions, lies in the user's files. */
export function beginsInUserCode(error: unknown): boolean {
  const [frame] = framesOf(error);
  return frame !== undefined && locationOf(frame) !== undefined;
}

/** Enough frames to reach the user's code from within Holds and Immutable.js. */
const STACK_DEPTH = 40;

/** An object with the current stack. @param callee a running function, whose frame and inner frames are left out */
export function captureStack(depth = STACK_DEPTH, callee?: CallableFunction): { stack?: string } {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = depth;
  // Not every browser has `captureStackTrace`.
  const holder = callee ? {} : new Error();
  if (callee) Error.captureStackTrace(holder, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return holder;
}

/** Captures the stack, and returns a function that finds the innermost call in the user's code. Only that function is expensive. */
export function callerLocation(): () => SourceLocation | undefined {
  const error = captureStack();
  return () => {
    const [frame] = userFrames(error);
    return frame && { file: frame.file, line: frame.line };
  };
}

/**
 * Captures the call of a running function, and returns a function that tells whether the user's own code made it, and not Holds, a package or
 * Node.js. Only that function is expensive.
 * @param depth 2 if a built-in function, such as `Object.keys`, may lie between the user's code and the callee
 */
export function captureIsCalledByUser(
  callee: (...args: never[]) => unknown,
  depth = 1,
): () => boolean {
  const call = captureStack(depth, callee);
  // Code made by `eval` or `new Function` has no file.
  return () =>
    framesOf(call)
      .slice(0, 1)
      .some((frame) => frame.name === 'eval' || locationOf(frame));
}

/** Immutable.js, and the modules with which Node.js prints values. */
const EXEMPT_SCRIPTS = /\/node_modules\/immutable\/|^node:internal\/(util\/inspect|console\/)/;

/**
 * Whether a package or Node.js has called a running function, directly or through a built-in one. Holds, Immutable.js and logging do not
 * count.
 */
export function isCalledByLibrary(callee: (...args: never[]) => unknown): boolean {
  const [frame] = framesOf(captureStack(2, callee));
  if (frame === undefined || EXEMPT_SCRIPTS.test(pathOf(frame.script))) return false;
  const { script, line } = frame;
  if (script.startsWith('node:')) return true;
  if (isInUserPackage) return script === ownScript() && isInUserPackage(line);
  return isUserModule(script, true) && !isUserModule(script);
}

interface Frame {
  readonly name: string;
  readonly script: string;
  readonly line: number;
  readonly column: number;
}

/** A line of a stack in V8's format: `at name (script:line:column)` or `at script:line:column`. */
const FRAME = /^\s+at (?:async )?(?:(.+?) \((.+):(\d+):(\d+)\)|(.+):(\d+):(\d+))$/;

/** Both the name and the script may contain " (", as in `spec (1).ts`, so a script that is an absolute path or a file's URL takes priority. */
const FRAME_WITH_PATH =
  /^(?!.*\(eval at )\s+at (?:async )?(.+) \(((?:\/|\\\\|[a-z]:[\\/]|file:).*):(\d+):(\d+)\)$/i;

function framesOf(error: unknown): readonly Frame[] {
  if (typeof error !== 'object' || error === null) return [];
  const [stack, message] = [Reflect.get(error, 'stack'), Reflect.get(error, 'message')];
  if (typeof stack !== 'string') return [];
  // The message may quote the stack of another error.
  const calls = typeof message === 'string' ? stack.replace(message, '') : stack;
  return calls.split('\n').flatMap((text) => {
    const [, name = '', ...groups] = FRAME_WITH_PATH.exec(text) ?? FRAME.exec(text) ?? [];
    const [script, line, column] = groups.filter((group) => group !== undefined);
    return script === undefined
      ? []
      : [{ name, script, line: Number(line), column: Number(column) }];
  });
}

/** V8 prefixes a method with the class of its receiver, and esbuild names the top level of a module after its file. */
function functionName(rawName: string): string | undefined {
  const name = rawName.replace(/^(Object|Module|Proxy)\./, '').replace(/ \[as .*\]$/, '');
  return name === '' || /<anonymous>|^eval$|\.[cm]?[jt]sx?$/.test(name) ? undefined : name;
}

let ownFrame: Frame | undefined;

/** The script that contains this module. Unlike `import.meta.url`, a stack shows it in every kind of bundle and test runner. */
function ownScript(): string {
  ownFrame ??= framesOf(captureStack(1))[0];
  return ownFrame?.script ?? '';
}

function locationOf(frame: Frame, inPackages = false): SourceLocation | undefined {
  const { script, line, column } = frame;
  const locator = otherBundles.get(script);
  if (locator !== undefined) return locator(line, column);
  if (locate) return script === ownScript() ? locate(line, column, inPackages) : undefined;
  if (!isUserModule(script, inPackages)) return undefined;
  return { file: relativePath(pathOf(script)), line };
}

/** Whether the script with this path or URL is a module of the user, and not of Holds, a package or Node.js. */
export function isUserModule(script: string, inPackages = false): boolean {
  const path = pathOf(script);
  const holds = pathOf(ownScript()).replace(/language\/findings\/[^/]+$/, '');
  const isFile = /^(\/|[a-z]:\/)/i.test(path);
  return isFile && !path.startsWith(holds) && (inPackages || !path.includes('/node_modules/'));
}

/** The path of a script, with forward slashes. */
function pathOf(script: string): string {
  const path = script.startsWith('file://') ? decodeURIComponent(new URL(script).pathname) : script;
  return path.replaceAll('\\', '/').replace(/^\/(?=[a-z]:\/)/i, '');
}

/** This module also runs in browsers, which lack `node:path`. */
function relativePath(path: string): string {
  const folder = globalThis.process?.cwd?.() ?? '/';
  const from = pathOf(folder).replace(/\/$/, '').split('/');
  const to = path.split('/');
  const mismatch = from.findIndex((name, index) => name !== to[index]);
  const depth = mismatch < 0 ? from.length : mismatch;
  return depth === 0 ? path : [...from.slice(depth).fill('..'), ...to.slice(depth)].join('/');
}
