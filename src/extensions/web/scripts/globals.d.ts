/** Words, an argument, or an argument with its variants and the key of the default one. `pattern.rs` writes this. */
type MessagePart = string | [string] | [string, Record<string, MessagePart[]>, string];

/** `scripts.rs` puts the messages that a bundle names before it, in the page's language. */
declare const MESSAGES: Record<string, MessagePart[]>;
