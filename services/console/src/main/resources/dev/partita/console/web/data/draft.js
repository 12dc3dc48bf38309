// Attribute values as a form holds them, which may be incomplete.

import { orderedEntries, typeOf } from './values.js';

/**
 * A draft keeps the content of every type, so changing its type and back loses nothing.
 *
 * @typedef {object} Draft
 * @property {string} id stays the same while the draft is edited
 * @property {string} name in a map
 * @property {string} type
 * @property {string} text of a string, number or binary value
 * @property {boolean} isQuoted the text is a JSON string, since a text field drops carriage returns
 * @property {boolean} isTrue
 * @property {Draft[]} members of a map, list or set
 */

/** @type {[string, string][]} */
export const TYPE_NAMES = [
  ['S', 'String'],
  ['N', 'Number'],
  ['B', 'Binary'],
  ['BOOL', 'Boolean'],
  ['NULL', 'Null'],
  ['M', 'Map'],
  ['L', 'List'],
  ['SS', 'String set'],
  ['NS', 'Number set'],
  ['BS', 'Binary set'],
];

const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i;
const BASE64 = /^[a-z\d+/]*={0,2}$/i;

let drafts = 0;

/** @param {string} type */
export const isSet = (type) => ['SS', 'NS', 'BS'].includes(type);

/** @param {string} type */
export const hasMembers = (type) => type === 'M' || type === 'L' || isSet(type);

/** @param {string} type @returns {Draft} */
export const emptyDraft = (type, name = '') => ({
  id: `draft-${drafts++}`,
  name,
  type,
  text: '',
  isQuoted: false,
  isTrue: false,
  members: [],
});

/** @param {Value} value @param {string} [name] @param {string[]} [first] the first members of a map @returns {Draft} */
export function draftOf(value, name = '', first = []) {
  const draft = emptyDraft(typeOf(value), name);
  if ('M' in value) {
    const members = orderedEntries(value.M, first).map(([key, member]) => draftOf(member, key));
    return { ...draft, members };
  }
  if ('L' in value) return { ...draft, members: value.L.map((member) => draftOf(member)) };
  if ('BOOL' in value) return { ...draft, isTrue: value.BOOL };
  if ('NULL' in value) return draft;
  /** @type {string | string[]} */
  const content = Object.values(value)[0];
  if (Array.isArray(content)) {
    const values = content.map((text) => /** @type {Value} */ ({ [draft.type[0]]: text }));
    return { ...draft, members: values.map((member) => draftOf(member)) };
  }
  const isQuoted = content.includes('\r');
  return { ...draft, isQuoted, text: isQuoted ? JSON.stringify(content) : content };
}

/** @param {Draft} draft @param {number} index @param {string} path of `draft` */
export function memberPath(draft, index, path) {
  if (draft.type !== 'M') return `${path}[${index}]`;
  const name = draft.members[index].name || 'new attribute';
  return path ? `${path}.${name}` : name;
}

/** The number of values in a draft, at all levels. @param {Draft} draft @returns {number} */
export const sizeOf = (draft) => draft.members.reduce((sum, member) => sum + sizeOf(member), 1);

/** @param {Draft} draft @param {string} type @param {string} path */
function scalarOf({ text, isQuoted }, type, path) {
  const trimmed = text.trim();
  if (type === 'N' && !NUMBER.test(trimmed)) {
    throw new Error(`${path} must be a number such as 12, -0.5 or 1e9.`);
  }
  if (type === 'B' && !(BASE64.test(trimmed) && trimmed.length % 4 === 0)) {
    throw new Error(`${path} must be Base64, such as AQI=.`);
  }
  if (type !== 'S') return trimmed;
  if (!isQuoted) return text;
  try {
    if (trimmed.startsWith('"')) return String(JSON.parse(trimmed));
  } catch {
    // Reported below, with the path.
  }
  throw new Error(`${path} must be a JSON string in quotation marks.`);
}

/** @param {string[]} texts */
function duplicateOf(texts) {
  const seen = new Set();
  return texts.find((text) => seen.size === seen.add(text).size);
}

/** The item or map. Throws if the draft is incomplete. @param {Draft} draft @returns {Item} */
export function itemOf(draft, path = '') {
  const names = draft.members.map(({ name }) => name);
  if (!path && names.includes('')) throw new Error('Every attribute needs a name.');
  const duplicate = duplicateOf(names);
  if (duplicate !== undefined) {
    throw new Error(`Duplicate attribute "${duplicate}"${path && ` in ${path}`}`);
  }
  return Object.fromEntries(
    draft.members.map((member, i) => [member.name, valueOf(member, memberPath(draft, i, path))]),
  );
}

/** Throws if the draft is incomplete. @param {Draft} draft @param {string} path for messages @returns {Value} */
export function valueOf(draft, path) {
  const { type, members } = draft;
  if (type === 'NULL') return { NULL: true };
  if (type === 'BOOL') return { BOOL: draft.isTrue };
  if (type === 'M') return { M: itemOf(draft, path) };
  if (type === 'L') return { L: members.map((member, i) => valueOf(member, `${path}[${i}]`)) };
  if (!isSet(type)) return /** @type {Value} */ ({ [type]: scalarOf(draft, type, path) });
  const texts = members.map((member, i) => scalarOf(member, type[0], `${path}[${i}]`));
  if (texts.length === 0) throw new Error(`The set ${path} needs at least one element.`);
  const duplicate = duplicateOf(texts);
  if (duplicate !== undefined) throw new Error(`The set ${path} contains "${duplicate}" twice.`);
  return /** @type {Value} */ ({ [type]: texts });
}
