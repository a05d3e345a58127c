/** A virtual time for people: `250 ms`, `1.5 s`, `10.5 min`. */
export function durationText(milliseconds: number): string {
  const inUnits = (size: number) => Number((milliseconds / size).toFixed(1));
  if (milliseconds < 1000) return `${Math.round(milliseconds)} ms`;
  return milliseconds < 120_000 ? `${inUnits(1000)} s` : `${inUnits(60_000)} min`;
}
