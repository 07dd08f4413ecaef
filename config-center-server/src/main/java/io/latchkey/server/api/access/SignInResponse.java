package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;

@Message(response = "signIn")
public record SignInResponse(String name) {}
