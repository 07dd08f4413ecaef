package io.latchkey.server.api.discovery;

import java.util.List;

/**
 * A service with at least one instance.
 *
 * @param path the parent znode of the registrations, which identifies the service
 * @param count the number of instances
 * @param instances the oldest instances, up to the requested limit
 */
public record Service(String name, String layout, String path, int count, List<ServiceInstance> instances) {}
