package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;

@Message(request = "signIn")
public record SignInRequest(String user, String password) {}
