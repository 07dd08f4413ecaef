import { useMemo } from '../../vendor/ui.js';
import * as api from '../api.js';
import { usePolled } from './requests.js';

const POLL_S = 5;

/** @param {string} ns */
async function latestRelease(ns) {
  /** @type {{releases: {number: number}[]}} */
  const { releases } = await api.releases(ns, 1).catch(api.orIfAbsent({ releases: [] }));
  return releases[0]?.number;
}

/**
 * Like `usePolled`, for an expensive load that is repeated only after a release in one of the namespaces.
 * @template T
 * @param {(() => Promise<T>)|null} load @param {string[]} namespaces @param {unknown[]} deps
 */
export function usePolledPerRelease(load, namespaces, deps = []) {
  const depsKey = JSON.stringify([namespaces, deps]);
  const cache = useMemo(
    () => /** @type {{depsKey: string, last?: {releases: string, answer: T}}} */ ({ depsKey }),
    [depsKey],
  );
  /** @param {() => Promise<T>} reload */
  const poll = async reload => {
    const releases = (await Promise.all(namespaces.map(latestRelease))).join();
    if (cache.last?.releases !== releases) cache.last = { releases, answer: await reload() };
    return cache.last.answer;
  };
  return usePolled(load && (() => poll(load)), POLL_S, [depsKey]);
}
