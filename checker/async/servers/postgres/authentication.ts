/** Password authentication (cleartext, MD5 and SCRAM-SHA-256) for Holds's own PostgreSQL client. */

import { message, type PostgresMessage } from './messages.ts';

const CLEARTEXT = 3;
const MD5 = 5;
const SASL = 10;
const SASL_CONTINUE = 11;

export const SUPPORTED_METHODS: readonly number[] = [CLEARTEXT, MD5, SASL, SASL_CONTINUE];

/**
 * SASLprep (RFC 4013). PostgreSQL uses a password as it is if it has a prohibited character, or one that Unicode 3.2 lacks, such as an
 * emoji.
 */
function saslPrep(password: string): string {
  const mapped = password
    .replace(/[\p{Zs}\u200b]/gu, ' ')
    .replace(/\u034f|[\u180b-\u180d\ufe00-\ufe0f]|[\u00ad\u1806\u200c\u2060\ufeff\u200d]/g, '');
  const isProhibited = /[\p{C}\p{Zl}\p{Zp}\ufffc\ufffd\u{1e000}-\u{1ffff}]/u.test(mapped);
  return isProhibited || mapped === '' ? password : mapped.normalize('NFKC');
}

/** Responds to a server's requests for a password. */
export class Authenticator {
  readonly #crypto = process.getBuiltinModule('node:crypto');
  readonly #firstMessage = `n=,r=${this.#crypto.randomBytes(18).toString('base64')}`;
  readonly #user: string;
  readonly #password: string;

  constructor(user: string, password: string) {
    this.#user = user;
    this.#password = password;
  }

  /** @param body of an authentication request, whose method is one of `SUPPORTED_METHODS` */
  respond(body: Buffer): PostgresMessage {
    const data = body.subarray(4);
    switch (body.readInt32BE(0)) {
      case MD5: {
        const secret = this.#md5(Buffer.from(this.#password + this.#user));
        return message('p', `md5${this.#md5(Buffer.concat([Buffer.from(secret), data]))}\0`);
      }
      case SASL: {
        // The length of the first message precedes it, in four bytes.
        const first = `n,,${this.#firstMessage}`;
        return message('p', `SCRAM-SHA-256\0\0\0\0${String.fromCharCode(first.length)}${first}`);
      }
      case SASL_CONTINUE:
        return message('p', this.#scramProof(data.toString()));
      default:
        return message('p', `${this.#password}\0`);
    }
  }

  #md5(bytes: Buffer): string {
    return this.#crypto.createHash('md5').update(bytes).digest('hex');
  }

  /** The client's final message of RFC 5802, without channel binding. */
  #scramProof(challenge: string): string {
    const { createHash, createHmac, pbkdf2Sync } = this.#crypto;
    const hmac = (key: Buffer, text: string) => createHmac('sha256', key).update(text).digest();
    const attributes = challenge.split(',');
    const attribute = (name: string) =>
      attributes.find((entry) => entry.startsWith(`${name}=`))?.slice(2) ?? '';
    const salt = Buffer.from(attribute('s'), 'base64');
    const password = saslPrep(this.#password);
    const salted = pbkdf2Sync(password, salt, Number(attribute('i')), 32, 'sha256');
    const clientKey = hmac(salted, 'Client Key');
    const storedKey = createHash('sha256').update(clientKey).digest();
    const withoutProof = `c=biws,r=${attribute('r')}`;
    const signature = hmac(storedKey, `${this.#firstMessage},${challenge},${withoutProof}`);
    const proof = Buffer.from(clientKey.map((byte, index) => byte ^ signature.readUInt8(index)));
    return `${withoutProof},p=${proof.toString('base64')}`;
  }
}
