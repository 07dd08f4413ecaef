package io.latchkey.testing.rehearsal;

/** How an application reaches the cluster. */
enum Route {
    /** The addresses of all servers. */
    DIRECT,
    /** The single address of a round-robin proxy. */
    BALANCED,
    /** The addresses of all servers, over a slow link. */
    DISTANT;

    /** Assigns the routes in turn, so that three consecutive seeds give each application every route. */
    static Route of(long seed, int application) {
        return values()[Math.floorMod(seed + application, values().length)];
    }
}
