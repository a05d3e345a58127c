import type { Json } from '../../../../../language/values/canonical.ts';
import { canonicalKey } from '../../../../../language/values/canonical-key.ts';
import type { Interner } from '../../memo/interner.ts';
import type { Permutations } from './permutations.ts';
import { rename, renamedText } from './rename.ts';
import { RenamedValues } from './renamed-values.ts';

/** Interned values with their images and signatures under renaming. */
export function renamedInterner(interner: Interner, permutations: Permutations): RenamedValues {
  const { members } = permutations;
  const signatures = new Map<string, number>();
  /** The value that was asked for last: its texts are made one after the other. */
  let last: { readonly id: number; readonly form: Json } | undefined;
  /** The value as text, with every member replaced by the text that `nameOf` gives. */
  const textBy = (id: number, nameOf: (member: number) => string): string => {
    if (last?.id !== id) last = { id, form: JSON.parse(canonicalKey(interner.valueOf(id))) };
    return renamedText(last.form, (name) => {
      const member = members.numberOf(name);
      return member === undefined ? undefined : nameOf(member);
    });
  };
  return new RenamedValues(permutations, {
    hasNames: (id) => {
      let hasNames = false;
      textBy(id, () => {
        hasNames = true;
        return '';
      });
      return hasNames;
    },
    renamed: (id, permutation) =>
      interner.idOf(rename(interner.valueOf(id), (one) => permutations.newName(permutation, one))),
    signature: (id, member) => {
      const text = textBy(id, (other) => (other === member ? '=' : `~${members.classOf(other)}`));
      const signature = signatures.get(text) ?? signatures.size;
      signatures.set(text, signature);
      return signature;
    },
  });
}
