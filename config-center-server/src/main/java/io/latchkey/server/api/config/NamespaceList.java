package io.latchkey.server.api.config;

import io.latchkey.server.api.Message;
import java.util.List;

/** The namespaces in which the caller may read something. */
@Message(response = "listNamespaces")
public record NamespaceList(List<NamespaceInfo> namespaces) {
    public List<String> names() {
        return namespaces.stream().map(NamespaceInfo::name).toList();
    }
}
