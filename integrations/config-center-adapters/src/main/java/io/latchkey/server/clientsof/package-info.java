/**
 * Serves the stock clients of other configuration centers, unmodified, as far as {@code http.clientsOf} names them.
 * Each kind has a room of its own, which no other part of the server knows. {@link Contents} is all that rooms
 * know of the configuration: the properties that the keys of a namespace make, as the Spring Boot starter makes them,
 * and word that something has changed. Nacos' clients up to version 1.4 speak HTTP, with {@link NacosRoom}; later ones
 * speak gRPC, at a port that {@code GrpcDoor} opens.
 */
@NullMarked
package io.latchkey.server.clientsof;

import org.jspecify.annotations.NullMarked;
