package io.latchkey.server.http.support;

import java.util.ServiceLoader;
import java.util.Set;

/** The {@link ServiceLoader} interface. A build may omit the implementation. */
public interface CompatAdapterProvider {
    AdapterFactory serve(Set<CompatProtocol> served, HttpDependencies dependencies);
}
