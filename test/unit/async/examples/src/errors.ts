export class Duplicate extends Error {}

export class Money {
  cents = 0;
}
