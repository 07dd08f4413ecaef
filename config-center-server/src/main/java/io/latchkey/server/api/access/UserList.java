package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;
import java.util.List;
import java.util.Optional;

@Message(response = {"listUsers", "signOutUser"})
public record UserList(List<UserInfo> users) {
    public Optional<UserInfo> find(String name) {
        return users.stream().filter(user -> user.name().equals(name)).findFirst();
    }
}
