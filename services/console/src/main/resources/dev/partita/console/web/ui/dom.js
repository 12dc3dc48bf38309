// Typed element factories. Children are always text or elements, never markup.

import { h } from 'preact';

/** @typedef {import('preact').JSX.IntrinsicElements} Elements */

/**
 * Returns a factory whose first argument is the element's class or its properties.
 *
 * @template {keyof Elements} Name
 * @param {Name} name
 * @returns {(properties: string | Elements[Name], ...children: Children[]) => import('preact').VNode<any>}
 */
function tag(name) {
  return (properties, ...children) => {
    /** @type {any} */
    const all = typeof properties === 'string' ? { class: properties || undefined } : properties;
    return h(/** @type {string} */ (name), all, ...children);
  };
}

export const a = tag('a');
export const aside = tag('aside');
export const button = tag('button');
export const canvas = tag('canvas');
export const code = tag('code');
export const details = tag('details');
export const dialog = tag('dialog');
export const div = tag('div');
export const dd = tag('dd');
export const dl = tag('dl');
export const dt = tag('dt');
export const form = tag('form');
export const h1 = tag('h1');
export const h2 = tag('h2');
export const h3 = tag('h3');
export const header = tag('header');
export const img = tag('img');
export const input = tag('input');
export const label = tag('label');
export const li = tag('li');
export const main = tag('main');
export const nav = tag('nav');
export const option = tag('option');
export const p = tag('p');
export const pre = tag('pre');
export const progress = tag('progress');
export const section = tag('section');
export const select = tag('select');
export const span = tag('span');
export const strong = tag('strong');
export const summary = tag('summary');
export const tableElement = tag('table');
export const tbody = tag('tbody');
export const td = tag('td');
export const textarea = tag('textarea');
export const th = tag('th');
export const thead = tag('thead');
export const tr = tag('tr');
export const ul = tag('ul');
