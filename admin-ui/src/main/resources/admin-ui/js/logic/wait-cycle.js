// Sessions that wait for each other, as points on a circle.

/**
 * What clients are called in a sentence: by the first of their names, if that tells them apart.
 * @param {{owner?: string, session: string}[]} clients
 */
export function shortNames(clients) {
  const whole = clients.map(one => one.owner || one.session);
  const short = whole.map(name => name.split(' · ')[0]);
  return new Set(short).size === short.length ? short : whole;
}

/**
 * Where each of them stands, and where the arrow to the next one begins and ends.
 * @param {number} count @param {{width: number, height: number, gap: number}} room `gap` is left free around each point
 */
export function cycleLayout(count, { width, height, gap }) {
  /** @param {number} i */
  const point = i => {
    // two stand side by side: names take more room from left to right
    const angle = (2 * Math.PI * i) / count - (count === 2 ? Math.PI : Math.PI / 2);
    return { x: width / 2 + (width / 2 - gap) * Math.cos(angle), y: height / 2 + (height / 2 - gap) * Math.sin(angle) };
  };
  return Array.from({ length: count }, (_, i) => {
    const [here, next] = [point(i), point((i + 1) % count)];
    const distance = Math.hypot(next.x - here.x, next.y - here.y) || 1;
    const [dx, dy] = [(next.x - here.x) / distance, (next.y - here.y) / distance];
    const free = Math.min(gap * 0.9, distance / 3);
    return {
      ...here,
      from: { x: here.x + dx * free, y: here.y + dy * free }, to: { x: next.x - dx * free, y: next.y - dy * free },
      // two stand opposite each other: their arrows are bent so that both are seen
      bend: { x: (here.x + next.x) / 2 - dy * gap, y: (here.y + next.y) / 2 + dx * gap },
    };
  });
}
