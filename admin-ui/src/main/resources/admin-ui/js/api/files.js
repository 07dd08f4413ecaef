// Conversions between one file and keys, which store nothing.
import { call, json } from './transport.js';
import { namespacePath } from './urls.js';

/** @import { Body, Result } from './types.js' */

/** @param {string} ns @param {Body<'splitFile'>} file @return {Promise<Result<'splitFile'>>} */
export const splitFile = (ns, file) => call('POST', `${namespacePath(ns)}/split`, json(file));

/** @param {string} ns @param {Body<'joinKeys'>} keys @return {Promise<Result<'joinKeys'>>} */
export const joinKeys = (ns, keys) => call('POST', `${namespacePath(ns)}/join`, json(keys));
