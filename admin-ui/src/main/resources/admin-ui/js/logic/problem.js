// Describes an error response in the user's language.
/** @import { Schema } from '../api/types.js' */
import { withoutCliAdvice } from './advice.js';

/**
 * Translates the title and the explanation of the problem type. An explanation quotes the server's English detail only
 * if that has facts which the other fields lack.
 * @param {Partial<Schema<'Problem'>>} problem
 * @param {(key: string, values?: object) => string} translate returns the key if there is no such message
 */
export function describeProblem({ type = '', title = '', detail = '', permission }, translate) {
  const key = `problem.${type.split(':').at(-1)}`;
  const values = { detail: withoutCliAdvice(detail), permission };
  /** @param {string} name @param {string} fallback */
  const message = (name, fallback) => (translate(name) === name ? fallback : translate(name, values));
  const parts = {
    title: message(key, title),
    text: message(permission ? 'problem.permission' : `${key}.text`, values.detail),
  };
  return parts.title && parts.text ? translate('problem.message', parts) : parts.title || parts.text;
}
