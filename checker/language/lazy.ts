/** Returns a function that creates a value on its first call, and then keeps it. */
export function lazy<Value extends object>(create: () => Value): () => Value {
  let value: Value | undefined;
  return () => (value ??= create());
}
