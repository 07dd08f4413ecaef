// Layout of a wait cycle.

/**
 * Shortens each client's name to its first part, if the results are unique.
 * @param {{owner?: string, session: string}[]} clients
 */
export function shortNames(clients) {
  const whole = clients.map(one => one.owner || one.session);
  const short = whole.map(name => name.split(' · ')[0]);
  return new Set(short).size === short.length ? short : whole;
}

/**
 * Returns each node's position and the arrow to the next node.
 * @param {number} count
 * @param {{width: number, height: number, gap: number}} room `gap` is the margin around each node
 */
export function cycleLayout(count, { width, height, gap }) {
  /** @param {number} i */
  const point = i => {
    // two nodes are placed side by side, because names are wide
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
      // curved, so that opposite arrows do not overlap
      bend: { x: (here.x + next.x) / 2 - dy * gap, y: (here.y + next.y) / 2 + dx * gap },
    };
  });
}
