/** Formats numbers and durations, so that all reports print them in the same way. */

/** A whole number with separators: 1,234,567. `toLocaleString` would take 10 ms to load its data. */
export const count = (value: number): string =>
  String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ',');

/** A number and its noun: "1 state", "2 states". */
export const pluralise = (value: number, singular: string, plural = `${singular}s`): string =>
  `${count(value)} ${value === 1 ? singular : plural}`;

/** A duration: `0.42 s`, `12.3 s`, `5 min 7 s`, `2 h 3 min`. */
export function duration(seconds: number): string {
  if (seconds < 9.995) return `${seconds.toFixed(2)} s`;
  if (seconds < 99.95) return `${seconds.toFixed(1)} s`;
  const whole = Math.round(seconds);
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
}

/** A time as a stopwatch shows it: `0:00.25`, `20:02`, `1:00:00`, `31 d 2:00:00`. */
export function stopwatch(milliseconds: number): string {
  const minutes = Math.floor(milliseconds / 60_000);
  const [hours, days] = [Math.floor(minutes / 60), Math.floor(minutes / 1440)];
  const padded = (value: number) => `${value < 10 ? 0 : ''}${value}`;
  const seconds = padded((milliseconds % 60_000) / 1000);
  if (hours === 0) return `${minutes}:${seconds}`;
  return `${days > 0 ? `${days} d ` : ''}${hours % 24}:${padded(minutes % 60)}:${seconds}`;
}

/** The rate per second; 0 if no time has passed. */
export const perSecond = (value: number, seconds: number): number =>
  seconds > 0 ? Math.round(value / seconds) : 0;

/** Rounds a number for JSON output. @param scale 1000 for three decimals */
export const rounded = (value: number, scale: number): number => Math.round(value * scale) / scale;
