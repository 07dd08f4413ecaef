package io.latchkey.server.api.delivery;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** The subscribers of a namespace, and whether each is up to date. */
@Message(response = "listFollowers")
public record SubscriberList(
        String namespace,
        @JsonField(inline = true) DeliveryCounts counts,
        int anonymous,
        List<DeliveryClient> clients) {}
